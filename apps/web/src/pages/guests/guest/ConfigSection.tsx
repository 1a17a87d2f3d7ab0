import type { GuestRow } from '@steward/contracts'
import type { ConfigValues } from '@steward/pve-format'
import { useMemo } from 'react'
import { describeConfig } from '../../../guest-config/index.ts'
import { useT } from '../../../messages/index.ts'
import { Disclosure, KeyValues, Quote, Section } from '../../../ui/index.ts'
import { auditRight, PvePart } from '../../../facts/index.ts'
import { useGuestConfig } from './use-guest.ts'

export function ConfigSection({ guest }: { guest: GuestRow }) {
  const t = useT()
  const config = useGuestConfig(guest)
  return (
    <Section label={t('guest:config')} small={t('guest:configSmall')}>
      <PvePart query={config} right={auditRight(guest.id)}>
        {(data) => <InWords config={data} kind={guest.kind} />}
      </PvePart>
    </Section>
  )
}

function InWords({ config, kind }: { config: ConfigValues; kind: GuestRow['kind'] }) {
  const t = useT()
  const { lines, others } = useMemo(() => describeConfig(config, kind, t), [config, kind, t])
  return (
    <>
      <KeyValues
        rows={lines.map(({ label, value, raw }) => ({
          label,
          value: <Quote text={value} max={400} />,
          raw: raw.slice(0, 300),
        }))}
      />
      {others.length > 0 && (
        <div className="pt-4">
          <Disclosure
            summary={
              <>
                {t('guest:others')} <span className="text-ink-3">{others.length}</span>
              </>
            }
          >
            <p className="text-sm text-ink-2">{t('guest:othersWhy')}</p>
            <ul className="grid gap-1 text-sm">
              {others.map(({ key, value }, at) => (
                // An `lxc.*` line may occur several times.
                <li key={`${at} ${key}`}>
                  <Quote text={`${key}: ${value}`} max={600} mono />
                </li>
              ))}
            </ul>
          </Disclosure>
        </div>
      )}
    </>
  )
}
