import type { SettingChange } from '@steward/contracts'
import { type ConfigValues, isNetworkKey } from '@steward/pve-format'
import { describeConfig } from './describe.ts'
import { readNetworks } from './networks.ts'
import { joinPhrases, type RowSource, type SettingRow } from './row.ts'

/** Describes a change using its rows' labels: "Memory 6 GiB → 8 GiB". Other keys are only named. */
export function describeConfigChange(changes: readonly SettingChange[], source: RowSource): string {
  const { t } = source
  const rowsWith = (side: 'from' | 'to'): SettingRow[] => {
    const lines = { ...source.config, ...Object.fromEntries(changes.map((change) => [change.key, change[side]])) }
    const config: ConfigValues = Object.fromEntries(
      Object.entries(lines).filter((entry): entry is [string, string] => entry[1] !== null),
    )
    return Object.values(describeConfig({ ...source, config })).flatMap((groups) => groups.flatMap(({ rows }) => rows))
  }
  const [before, after] = [rowsWith('from'), rowsWith('to')]
  const none = t('guestSettings:none')
  const said = changes.map((change) => {
    const { key } = change
    const link = linkChangeOf(change)
    if (link) return t(`guestSettings:${link}`, { nic: key })
    const id = [...after, ...before].find(({ keys }) => keys.includes(key))?.id
    const [was, is] = [before, after].map((rows) => rows.find((row) => row.id === id))
    const label = (is ?? was)?.label ?? (key === 'description' ? t('guest:notes') : key)
    const part = was?.value === is?.value ? 'detail' : 'value'
    const [from, to] = [was?.[part] || none, is?.[part] || none]
    return from === to ? t('guestSettings:changed', { label }) : `${label} ${from} → ${to}`
  })
  return joinPhrases([...new Set(said)], t)
}

/** For a network card that was only connected or disconnected, which would be lost among its other details. */
function linkChangeOf({ key, from, to }: SettingChange): 'linkCut' | 'linkRestored' | null {
  if (!isNetworkKey(key) || from === null || to === null) return null
  const [was, is] = [from, to].flatMap((line) => readNetworks({ [key]: line }, 'lxc'))
  const [restBefore, restAfter] = [was, is].map((card) => JSON.stringify({ ...card, linkDown: null, raw: null }))
  if (was?.linkDown === is?.linkDown || restBefore !== restAfter) return null
  return is?.linkDown ? 'linkCut' : 'linkRestored'
}
