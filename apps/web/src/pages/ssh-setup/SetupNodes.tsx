import type { SshSetupPlan } from '@steward/contracts'
import { useT } from '../../messages/index.ts'
import { Button, sanitizeInlineName, StatusList, StatusListItem, UntrustedText } from '../../ui/index.ts'
import type { SshSetupState } from './use-ssh-setup.ts'

/** Each node with its state before the command, or its result. */
export function SetupNodes({ setup }: { setup: SshSetupState }) {
  const t = useT()
  const { plan } = setup
  if (!plan) return null
  return (
    <section aria-label={t('channel:nodes')}>
      <h2 className="pb-2 text-sm font-semibold">{t('channel:nodes')}</h2>
      <StatusList>
        {plan.nodes.map((entry) => (
          <NodeLine key={entry.node} entry={entry} plan={plan} setup={setup} />
        ))}
      </StatusList>
    </section>
  )
}

type LineProps = { entry: SshSetupPlan['nodes'][number]; plan: SshSetupPlan; setup: SshSetupState }

function NodeLine({ entry, plan: { action, terminal }, setup }: LineProps) {
  const t = useT()
  const { node, host, state, isOffline, isNeeded, isTarget, containerAccess } = entry
  const name = sanitizeInlineName(node)
  const title = (text: string) => (
    <>
      <strong className="font-semibold">{name}</strong> {text}
    </>
  )
  const result = setup.results.find((other) => other.node === node)
  if (result && result.outcome !== 'done') {
    const outcome = action === 'remove' && result.outcome === 'test-failed' ? 'still-accepted' : result.outcome
    const details = (
      <span className="grid justify-items-start gap-2">
        {result.message !== '' && <UntrustedText text={result.message} max={400} mono />}
        {outcome !== 'script-failed' && t(`channel:advice-${outcome}`)}
        {outcome !== 'host-key-changed' && (
          <Button size="small" wrap onClick={() => setup.change({ ...setup.request, action, node })}>
            {t('channel:ownTerminal', { name })}
          </Button>
        )}
      </span>
    )
    return (
      <StatusListItem mark="warn" small={details}>
        {title(t(`channel:outcome-${outcome}`))}
      </StatusListItem>
    )
  }
  if (result?.isUntested)
    return (
      <StatusListItem mark="unknown" small={result.message && <UntrustedText text={result.message} max={400} mono />}>
        {title(t('channel:outcome-untested'))}
      </StatusListItem>
    )
  if (isOffline && !result)
    return (
      <StatusListItem mark="unknown" small={t(isNeeded ? 'channel:later' : 'channel:unchanged')}>
        {title(t('channel:offline'))}
      </StatusListItem>
    )
  const via = isTarget && setup.phase !== 'ended' && terminal?.node !== node && terminal?.node
  const shown = state === 'proven' && containerAccess === null ? 'silent' : state
  const notes = [
    sanitizeInlineName(host, 253),
    ...(via ? [t('channel:via', { name: sanitizeInlineName(via) })] : []),
    ...(containerAccess ?? []).map((kind) => t(`channel:on-${kind}`)),
  ]
  return (
    <StatusListItem mark={shown === 'proven' ? 'ok' : shown === 'off' ? 'off' : 'notice'} small={notes.join(' · ')}>
      {title(t(`channel:state-${shown}`))}
    </StatusListItem>
  )
}
