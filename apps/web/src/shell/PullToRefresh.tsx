import { useEffect, useRef, useState } from 'react'
import { queryClient } from '../api/index.ts'
import { useT } from '../messages/index.ts'
import { StatusIcon } from '../ui/index.ts'

/** How far a finger must pull to trigger a refresh. */
const enoughPx = 72

/** An installed app has no reload button. All data of the page is read again, and the page stays. */
export function PullToRefresh() {
  const t = useT()
  const [pulled, setPulled] = useState(0)
  const [isBusy, setBusy] = useState(false)
  const from = useRef<number | null>(null)
  useEffect(() => {
    const start = ({ touches: [touch, second], target }: TouchEvent) => {
      const isInside = target instanceof Element && target.closest('dialog, [role=dialog]') !== null
      from.current = touch && !second && scrollY <= 0 && !isInside ? touch.clientY : null
    }
    const move = ({ touches: [touch] }: TouchEvent) => {
      if (from.current !== null && touch) setPulled(scrollY > 0 ? 0 : Math.max(0, touch.clientY - from.current))
    }
    const end = () => {
      from.current = null
      setPulled((before) => {
        if (before > enoughPx) setBusy(true)
        return 0
      })
    }
    addEventListener('touchstart', start, { passive: true })
    addEventListener('touchmove', move, { passive: true })
    addEventListener('touchend', end)
    addEventListener('touchcancel', end)
    return () => {
      removeEventListener('touchstart', start)
      removeEventListener('touchmove', move)
      removeEventListener('touchend', end)
      removeEventListener('touchcancel', end)
    }
  }, [])
  useEffect(() => {
    if (isBusy) void queryClient.invalidateQueries().finally(() => setBusy(false))
  }, [isBusy])
  if (!isBusy && pulled < 12) return null
  return (
    <p
      role="status"
      className="fixed inset-x-0 top-2 z-20 mx-auto flex w-max items-center gap-2 rounded-full bg-sheet px-4 py-2 text-sm shadow-pop"
    >
      <StatusIcon name={isBusy ? 'busy' : 'off'} />
      {t(isBusy ? 'shell:refreshing' : pulled > enoughPx ? 'shell:refreshRelease' : 'shell:refreshPull')}
    </p>
  )
}
