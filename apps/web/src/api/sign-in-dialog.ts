import { type MouseEvent, useEffect, useState } from 'react'

let ask: (() => void) | null = null

/** For links to the sign-in page: within the shell, they open a dialog instead, so that the page keeps its input. */
export function openSignInDialog(event: MouseEvent): void {
  if (!ask || event.ctrlKey || event.metaKey || event.shiftKey) return
  event.preventDefault()
  ask()
}

/** Whether the user has asked to sign in, and a function that dismisses the request. Used once, by the shell. */
export function useSignInRequest(): [isAsked: boolean, close: () => void] {
  const [isAsked, setIsAsked] = useState(false)
  useEffect(() => {
    ask = () => setIsAsked(true)
    return () => {
      ask = null
    }
  }, [])
  return [isAsked, () => setIsAsked(false)]
}
