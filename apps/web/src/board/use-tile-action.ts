import type { PressReply } from '@steward/contracts'
import { useEffect, useRef } from 'react'
import { api } from '../api/index.ts'
import type { TileActionSender } from './TileDialog.tsx'

/** The PIN is forgotten soon after the last touch. */
const idleMs = 60_000

/** Sends an action. Remembers the PIN until the screen has not been touched for a minute or goes dark. */
export function useTileActionSender(onStarted: () => void): TileActionSender {
  const pin = useRef<string | null>(null)
  useEffect(() => {
    const forget = () => {
      pin.current = null
    }
    let timer = setTimeout(forget, idleMs)
    const touched = () => {
      clearTimeout(timer)
      timer = setTimeout(forget, idleMs)
    }
    const events = ['touchstart', 'mousedown', 'keydown'] as const
    for (const event of events) addEventListener(event, touched)
    document.addEventListener('visibilitychange', forget)
    return () => {
      clearTimeout(timer)
      for (const event of events) removeEventListener(event, touched)
      document.removeEventListener('visibilitychange', forget)
    }
  }, [])

  return async (tile, action, typed): Promise<PressReply | null> => {
    const used = typed ?? pin.current
    if (used === null) return null
    const key = crypto.getRandomValues(new Uint32Array(4)).join('').padStart(16, '0')
    const reply = await api.pressTile({ body: { tile, action, pin: used, key } })
    pin.current = reply.result === 'wrong-pin' || reply.result === 'pin-locked' ? null : used
    if (reply.result === 'started') onStarted()
    return reply
  }
}
