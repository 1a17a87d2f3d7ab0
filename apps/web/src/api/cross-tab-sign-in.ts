import { useEffect, useEffectEvent, useRef } from 'react'
import { basePath } from './base-path.ts'

/**
 * Calls back when another tab has signed in, or may have done so while this one was hidden: all tabs share the session
 * cookie, so a tab that waits for a sign-in can continue. Returns a function that notifies the other tabs.
 */
export function useCrossTabSignIn(callback: () => void): () => void {
  const onNews = useEffectEvent(callback)
  const own = useRef<BroadcastChannel>(null)
  useEffect(() => {
    // Another Steward of this host, at another path, has a cookie of its own.
    const channel = new BroadcastChannel(`steward sign-in ${basePath}`)
    own.current = channel
    channel.addEventListener('message', () => onNews())
    const onVisibility = () => {
      if (document.visibilityState === 'visible') onNews()
    }
    document.addEventListener('visibilitychange', onVisibility)
    return () => {
      own.current = null
      channel.close()
      document.removeEventListener('visibilitychange', onVisibility)
    }
  }, [])
  // A channel does not receive its own messages, so this tab is not notified.
  return () => own.current?.postMessage(null)
}
