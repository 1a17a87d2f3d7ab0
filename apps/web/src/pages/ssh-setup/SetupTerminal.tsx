import { sshScriptPath } from '@steward/contracts'
import { Suspense } from 'react'
import { basePath } from '../../api/index.ts'
import { ErrorNotice } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { Loading, StatusLabel } from '../../ui/index.ts'
import { CommandTerminal, isTypable } from '../manual-step/index.ts'
import type { SshSetupState } from './use-ssh-setup.ts'

type Props = { setup: SshSetupState; label: string; onStart?: () => void }

const placeholder = (
  <div className="h-76 max-sm:h-64">
    <Loading rows={5} />
  </div>
)

/** The terminal with the set-up's command typed in. */
export function SetupTerminal({ setup, label, onStart }: Props) {
  const t = useT()
  const { plan, phase, open, error, didNotStart } = setup
  if (error && phase !== 'running') return <ErrorNotice error={error} onAgain={() => setup.change(setup.request)} />
  if (phase === 'planning') return placeholder
  if (phase === 'ended' || !plan?.terminal || !isTypable(plan.terminal.command)) return null
  if (phase === 'testing')
    return (
      <p role="status">
        <StatusLabel mark="busy">{t('channel:testing')}</StatusLabel>
      </p>
    )
  const { node, command, downloadCommand } = plan.terminal
  const hint = t(didNotStart && phase === 'ready' ? 'channel:didNotStart' : `channel:then-${plan.action}`)
  return (
    <Suspense fallback={placeholder}>
      <CommandTerminal
        key={`${node} ${command}`}
        node={node}
        command={command}
        script={{ open, url: `${basePath}${sshScriptPath}`, commandElsewhere: downloadCommand, label, hint }}
        onNext={null}
        onRunning={(isRunning) => {
          if (isRunning) onStart?.()
          setup.onRunning(isRunning)
        }}
      />
    </Suspense>
  )
}
