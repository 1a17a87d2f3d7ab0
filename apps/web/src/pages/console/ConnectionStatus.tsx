import type { ConsoleReply } from '@steward/contracts'
import { useEffect, useRef } from 'react'
import { useT } from '../../messages/index.ts'
import { Button, StatusLabel } from '../../ui/index.ts'
import type { ConnectionState } from './connection.ts'

export type ConsoleProps = { cluster: string; open: () => Promise<ConsoleReply>; isOn: boolean }
type Props = { state: ConnectionState; isOn: boolean; onAgain: () => void }

export function ConnectionStatus({ state, isOn, onAgain }: Props) {
  const t = useT()
  // Reconnect automatically when a guest has been restarted.
  const wasOn = useRef(isOn)
  useEffect(() => {
    if (isOn && !wasOn.current && state === 'closed') onAgain()
    wasOn.current = isOn
  }, [isOn, state, onAgain])
  return (
    <>
      <span role="status" className="text-sm max-sm:min-w-28">
        {state === 'connected' ? (
          <StatusLabel mark="ok">{t('console:connected')}</StatusLabel>
        ) : (
          <StatusLabel mark="unknown" tone="unknown">
            {t(state === 'closed' ? (isOn ? 'console:closed' : 'console:off') : 'console:connecting')}
          </StatusLabel>
        )}
      </span>
      {state === 'closed' && (
        <Button variant="primary" onClick={onAgain}>
          {t('console:again')}
        </Button>
      )}
    </>
  )
}
