import type { ChannelProbe } from '@steward/contracts'
import { useT } from '../../../messages/index.ts'
import { Disclosure, UntrustedText, StatusLabel } from '../../../ui/index.ts'

const named = [
  'dispatcher',
  'environment',
  'shell',
  'terminal',
  'agent-forwarding',
  'x11-forwarding',
  'sftp',
  'port-forwarding',
  'listening-port',
] as const
const isNamed = (what: string): what is (typeof named)[number] => named.some((name) => name === what)

/**
 * Whether verification was aborted. A different script, or a forbidden command that runs, ends it at once; all other
 * probes are always tried.
 */
function hasStopped(probes: readonly ChannelProbe[]): boolean {
  const last = probes.at(-1)
  return last !== undefined && !last.ok && (last.what === 'dispatcher' || !isNamed(last.what))
}

/** The probes of the last verification. Failed ones are shown with the node's message; the others are collapsed. */
export function ProbeList({ probes }: { probes: readonly ChannelProbe[] }) {
  const t = useT()
  if (probes.length === 0) return null
  const failed = probes.filter(({ ok }) => !ok)
  const passed = probes.filter(({ ok }) => ok)
  return (
    <>
      {failed.length > 0 && <Lines probes={failed} label={t('channel:failed')} />}
      {hasStopped(probes) && <p className="text-sm text-ink-2">{t('channel:probesStopped')}</p>}
      <Disclosure
        summary={
          failed.length === 0
            ? t('channel:probesAll', { count: probes.length })
            : t('channel:probesSome', { passed: passed.length, total: probes.length })
        }
      >
        <Lines probes={passed} label={t('channel:probes')} />
      </Disclosure>
    </>
  )
}

function Lines({ probes, label }: { probes: readonly ChannelProbe[]; label: string }) {
  return (
    <ul className="text-sm leading-[1.45] wrap-anywhere" aria-label={label}>
      {probes.map((probe) => (
        <ProbeLine key={probe.what} probe={probe} />
      ))}
    </ul>
  )
}

function ProbeLine({ probe: { what, expects, ok, words: pveMessage } }: { probe: ChannelProbe }) {
  const t = useT()
  return (
    <li className="grid grid-cols-[6.5rem_minmax(0,1fr)] items-start gap-3 border-t border-line py-1.75">
      <StatusLabel mark={ok ? 'ok' : 'critical'} tone={ok ? 'plain' : 'critical'}>
        {t(ok ? 'channel:passed' : 'channel:failed')}
      </StatusLabel>
      <span>
        {isNamed(what) ? t(`channel:what-${what}`) : <UntrustedText text={what} max={80} mono />}
        {(!isNamed(what) || expects === 'refused') && (
          <span className="text-ink-2">
            {': '}
            {t(`channel:probe-${expects}${ok ? '' : '-not'}`)}
          </span>
        )}
        {!ok && pveMessage !== '' && (
          <span className="block text-xs text-ink-3">
            {t('channel:nodeSaid')} <UntrustedText text={pveMessage} max={300} mono />
          </span>
        )}
      </span>
    </li>
  )
}
