/** The data that a server needs to reach one browser, named as in `targetFields`. */
export type PushSubscriptionKeys = { endpoint: string; p256dh: string; auth: string }
export type PushRefusal = 'insecure' | 'missing' | 'blocked' | 'failed'

/** Why this browser cannot subscribe to push messages; null if it can. */
export function pushUnavailableReason(): PushRefusal | null {
  if (!isSecureContext) return 'insecure'
  if (!('serviceWorker' in navigator && 'PushManager' in window && 'Notification' in window)) return 'missing'
  return Notification.permission === 'denied' ? 'blocked' : null
}

/**
 * Asks the user for permission, then subscribes with the browser's push service. Browsers only allow this after a
 * click.
 */
export async function subscribeToPush(publicKey: string): Promise<PushSubscriptionKeys | PushRefusal> {
  if ((await Notification.requestPermission()) !== 'granted') return 'blocked'
  const { pushManager } = await navigator.serviceWorker.ready
  try {
    // A subscription made with another key would not accept messages from this Steward.
    await (await pushManager.getSubscription())?.unsubscribe()
    const made = await pushManager.subscribe({ userVisibleOnly: true, applicationServerKey: publicKey })
    const { endpoint, keys } = made.toJSON()
    const { p256dh, auth } = keys ?? {}
    return endpoint && p256dh && auth ? { endpoint, p256dh, auth } : 'failed'
  } catch {
    return 'failed'
  }
}
