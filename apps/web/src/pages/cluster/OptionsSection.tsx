import {
  datacenterLinesOf,
  datacenterSettingsOf,
  formatDisplaySize,
  otherDatacenterLines,
  type DatacenterSetting,
  type StoredSettings,
} from '@steward/pve-format'
import { useQuery } from '@tanstack/react-query'
import { PveLinks } from '../../actions/index.ts'
import { pveQuery } from '../../api/index.ts'
import { PveQueryBoundary, clusterAuditPermission, useClusterId } from '../../cluster/index.ts'
import { SettingRows, useAfterChanges } from '../../inline-run/index.ts'
import { useT, type T } from '../../messages/index.ts'
import { translateRunMessage } from '../../runs/index.ts'
import { Loading, Section, UntrustedText, WithRunStrings } from '../../ui/index.ts'

const groups = [
  ['general', ['keyboard', 'language', 'console', 'emailFrom', 'httpProxy', 'maxWorkers']],
  ['newGuests', ['lowerVmid', 'upperVmid', 'macPrefix']],
  ['migration', ['migrationNetwork', 'migrationType', 'shutdownPolicy', 'scheduler']],
  ['bandwidth', ['defaultLimit', 'migrationLimit', 'restoreLimit', 'cloneLimit', 'moveLimit']],
] as const

/** The settings whose values have names, with PVE's defaults. */
const choices: Partial<Record<DatacenterSetting, string>> = {
  console: 'default',
  migrationType: 'secure',
  shutdownPolicy: 'conditional',
  scheduler: 'basic',
}

function valueInWords(t: T, name: DatacenterSetting, value = choices[name]): string {
  if (name in choices) return translateRunMessage(t, { key: `datacenter.${name}-${value}` })
  if (value === undefined) return t('system:notSet')
  if (!name.endsWith('Limit')) return value
  return value === '0' ? t('system:noLimit') : `${formatDisplaySize(Number(value) * 1024)}/s`
}

export function OptionsSection({ name }: { name: string | null }) {
  const t = useT()
  const options = useQuery({ ...pveQuery(useClusterId(), 'clusterOptions', {}), refetchOnMount: 'always' })
  useAfterChanges(['system'], () => void options.refetch())
  return (
    <WithRunStrings fallback={<Loading rows={6} />}>
      <PveQueryBoundary query={options} right={clusterAuditPermission}>
        {(data) =>
          // Without Sys.Audit, PVE leaves out most options instead of refusing. With it, there is always a prefix.
          'mac_prefix' in data ? (
            <Options name={name} lines={datacenterLinesOf(data)} />
          ) : (
            <p className="py-3 text-sm text-ink-2">{t('guest:right', clusterAuditPermission)}</p>
          )
        }
      </PveQueryBoundary>
    </WithRunStrings>
  )
}

function Options({ name, lines }: { name: string | null; lines: StoredSettings }) {
  const t = useT()
  const config = datacenterSettingsOf(lines)
  const others = Object.entries({
    ...(name !== null && { [t('system:clusterName')]: name }),
    ...otherDatacenterLines(lines),
  })
  const rowOf = (key: DatacenterSetting) => ({
    key,
    label: translateRunMessage(t, { key: `datacenter.${key}` }),
    fields: [key],
    value: (
      <span className={key in config ? undefined : 'text-ink-3'}>
        <UntrustedText text={valueInWords(t, key, config[key])} max={250} />
      </span>
    ),
  })
  return (
    <>
      {groups.map(([group, settings]) => (
        <Section key={group} label={t(`system:${group}`)}>
          <SettingRows runbook="datacenter-options" config={config} rows={settings.map(rowOf)} />
        </Section>
      ))}
      <Section label={t('system:others')}>
        <SettingRows
          runbook="datacenter-options"
          config={config}
          rows={others.map(([key, line]) => ({ key, label: key, value: <UntrustedText text={line} max={400} mono /> }))}
        />
        <PveLinks tabs={['acme', 'sdn', 'ceph']} />
      </Section>
    </>
  )
}
