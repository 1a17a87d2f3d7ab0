export type TargetField = {
  name: string
  /** Stored encrypted, and never shown again. */
  secret?: true
  optional?: true
  first?: string
  choices?: readonly string[]
  /** Only required for these formats. */
  formats?: readonly string[]
}

/**
 * The kinds of notification targets and their fields. Both the form and the server's validation are built from this.
 */
export const targetFields = {
  ntfy: [
    { name: 'server', first: 'https://ntfy.sh' },
    { name: 'topic' },
    { name: 'token', secret: true, optional: true },
  ],
  gotify: [{ name: 'server' }, { name: 'token', secret: true }],
  telegram: [{ name: 'token', secret: true }, { name: 'chat' }],
  // These values are created by the browser that will show the notifications.
  push: [
    { name: 'endpoint', secret: true },
    { name: 'p256dh', secret: true },
    { name: 'auth', secret: true },
  ],
  email: [
    { name: 'host' },
    { name: 'port', first: '587' },
    { name: 'security', first: 'starttls', choices: ['starttls', 'tls', 'none'] },
    { name: 'user', optional: true },
    { name: 'password', secret: true, optional: true },
    { name: 'from' },
    { name: 'to' },
  ],
  webhook: [
    // Most services put a secret key in the URL.
    { name: 'url', secret: true },
    {
      name: 'format',
      first: 'json',
      choices: ['json', 'slack', 'discord', 'teams', 'matrix', 'dingtalk', 'wecom', 'feishu'],
    },
    // For a bot that requires signed messages; the key itself is not sent.
    { name: 'signing', secret: true, optional: true, formats: ['dingtalk', 'feishu'] },
  ],
  // Publishes sensors through an MQTT broker instead of sending problems.
  homeassistant: [
    { name: 'host' },
    { name: 'port', first: '1883' },
    { name: 'security', first: 'none', choices: ['none', 'tls'] },
    { name: 'user', optional: true },
    { name: 'password', secret: true, optional: true },
  ],
  // Sends no problems: Steward calls the URL regularly, and the service raises an alarm when the calls stop.
  heartbeat: [
    { name: 'url', secret: true },
    { name: 'minutes', first: '5', choices: ['1', '5', '15', '60'] },
  ],
} as const satisfies Record<string, readonly TargetField[]>

export type TargetKind = keyof typeof targetFields
/** Whether a kind of target is read by programs rather than people, so that no problems are sent to it. */
export const isMachineReadTarget = (kind: TargetKind) => kind === 'heartbeat' || kind === 'homeassistant'
export const isTargetKind = (text: string): text is TargetKind => Object.hasOwn(targetFields, text)

/** The path to which a cluster's PVE posts its own notifications. */
export const pveNotificationsPath = (cluster: string) => `/api/clusters/${cluster}/pve-notifications`
