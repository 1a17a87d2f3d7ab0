import type { ConnectionState } from '@steward/contracts'
import { useT } from '../../messages/index.ts'
import { type StatusIconName, StatusLabel, type Tone } from '../../ui/index.ts'

const drawn = {
  connected: { mark: 'ok', tone: 'plain' },
  connecting: { mark: 'busy', tone: 'plain' },
  joined: { mark: 'warn', tone: 'warn' },
  away: { mark: 'critical', tone: 'critical' },
  'certificate-changed': { mark: 'critical', tone: 'critical' },
  'token-refused': { mark: 'critical', tone: 'critical' },
  'waiting-for-sign-in': { mark: 'unknown', tone: 'unknown' },
} as const satisfies Record<ConnectionState['state'], { mark: StatusIconName; tone: Tone }>

export function ConnectionStateText({ state }: { state: ConnectionState }) {
  const t = useT()
  return <StatusLabel {...drawn[state.state]}>{t(`settings:state-${state.state}`)}</StatusLabel>
}
