import type { FirewallStatus } from '@steward/contracts'
import { parseScope } from '@steward/verdicts/firewall'
import { useClusterId } from '../../cluster/index.ts'
import { InlineRun, useOpenEditor } from '../../inline-run/index.ts'
import { useT } from '../../messages/index.ts'
import { confirmRun, useOfferedRunbooks } from '../../runs/index.ts'
import { StatusLabel, SwitchField } from '../../ui/index.ts'

type Switch = FirewallStatus['switches'][number]

function effectOf(switches: readonly Switch[]): 'all' | 'some' | 'none' | 'unknown' {
  const off = switches.filter(({ isOn }) => isOn === false)
  if (off.some(({ level }) => level !== 'card')) return 'none'
  const cards = switches.filter(({ level }) => level === 'card')
  if (switches.some(({ level }) => level === 'guest') && off.length === cards.length) return 'none'
  return switches.some(({ isOn }) => isOn === null) ? 'unknown' : off.length > 0 ? 'some' : 'all'
}

/** The switches that a scope's rules depend on, and their joint effect. Each opens a plan. */
export function Switches({
  scope,
  switches,
  hasRules,
}: {
  scope: string
  switches: readonly Switch[]
  hasRules: boolean
}) {
  const t = useT()
  const cluster = useClusterId()
  const offered = useOfferedRunbooks()
  const editor = useOpenEditor()
  const effect = effectOf(switches)
  function toggle({ level, id, isOn }: Switch) {
    const enable = !isOn
    const title = t(enable ? 'firewall:enable' : 'firewall:disable')
    if (level === 'card')
      confirmRun(
        cluster,
        { runbook: 'firewall-card', input: { vmid: Number(parseScope(scope).id), nic: id, enable } },
        title,
      )
    else if (level === 'datacenter' && enable) editor.setOpen(id)
    else confirmRun(cluster, { runbook: 'firewall-switch', input: { scope: id, enable } }, title)
  }
  const mark = ({ all: 'ok', some: 'off', none: hasRules ? 'warn' : 'off', unknown: 'unknown' } as const)[effect]
  return (
    <section aria-label={t('firewall:switches')}>
      <div className="flex flex-wrap items-center gap-x-5 gap-y-1 max-sm:grid max-sm:grid-cols-2">
        {switches.map((item) => (
          <div
            key={item.id}
            className="flex grow items-center gap-5 after:grow after:border-t after:border-line-2 max-md:after:hidden"
          >
            <SwitchField
              data-edit={item.id}
              checked={item.isOn === true}
              disabled={item.isOn === null || !offered.has(item.level === 'card' ? 'firewall-card' : 'firewall-switch')}
              onChange={() => toggle(item)}
              label={
                <>
                  <b className="block font-medium">
                    {t(`firewall:switch-${item.level}`, {
                      id: item.id,
                      state: t(item.isOn === null ? 'firewall:unknown' : item.isOn ? 'firewall:on' : 'firewall:off'),
                    })}
                  </b>
                  <span className="text-xs text-ink-3">{t(`firewall:for-${item.level}`)}</span>
                </>
              }
            />
          </div>
        ))}
        <p className="py-1 text-sm font-medium">
          <StatusLabel mark={mark} wrap>
            {t(`firewall:effect-${effect}`)}
          </StatusLabel>
        </p>
      </div>
      {editor.open && (
        <InlineRun
          title={t('firewall:enable')}
          label={t('firewall:enable')}
          runbook="firewall-switch"
          given={{ scope: 'datacenter', enable: true }}
          onClose={editor.close}
        />
      )}
    </section>
  )
}
