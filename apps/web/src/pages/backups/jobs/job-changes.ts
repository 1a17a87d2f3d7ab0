import type { GuestRow } from '@steward/contracts'
import type { T } from '../../../messages/index.ts'
import { translateRunMessage } from '../../../runs/index.ts'
import { sanitizeInlineName } from '../../../ui/index.ts'
import { retentionText } from './job-text.ts'
import { modes, rulesOf, type JobValues } from './job-values.ts'

type Guests = readonly Pick<GuestRow, 'vmid' | 'name'>[]

function selectionText(t: T, guests: Guests, { selection, included, excluded, pool }: JobValues): string {
  const nameOf = (vmid: number) => guests.find((guest) => guest.vmid === vmid)?.name ?? String(vmid)
  const listOf = (vmids: readonly number[]) => vmids.map(nameOf).toSorted().join(t('comma'))
  if (selection === 'pool') return t('backups:onlyPool', { pool })
  if (selection === 'some') return listOf(included)
  return excluded.length > 0 ? t('backups:allExcept', { names: listOf(excluded) }) : t('backups:selection-all')
}

function describeValues(t: T, guests: Guests, values: JobValues): [label: string, text: string][] {
  const mode = modes.find((known) => known === values.mode)
  const rules = rulesOf(values)
  return [
    [t('backups:jobName'), values.comment.trim()],
    [t('backups:schedule'), values.schedule.trim()],
    [t('backups:storage'), values.storage || t('backups:nodeDefault')],
    [
      translateRunMessage(t, { key: 'backup.mode' }),
      mode ? translateRunMessage(t, { key: `backup.mode-${mode}` }) : t('backups:nodeDefault'),
    ],
    [t('shell:guests'), selectionText(t, guests, values)],
    [t('backups:retention'), rules ? retentionText(t, rules) : t('backups:retention-storage')],
    [t('backups:bandwidth'), values.limitMibPerSec.trim() || t('backups:nodeDefault')],
    [t('backups:fleecing'), values.fleecingStorage || t('backups:nodeDefault')],
  ]
}

/** What the user has not edited stays as it is `now`, also if somebody else has changed it since the row was `opened`. */
export function describeJobChanges(t: T, guests: Guests, states: Record<'opened' | 'now' | 'edited', JobValues>) {
  const [opened, edited] = [states.opened, states.edited].map((values) => new Map(describeValues(t, guests, values)))
  const shown = (text = '') => sanitizeInlineName(text, 400) || '–'
  return describeValues(t, guests, states.now).map(([label, now]) => {
    const isEdited = edited?.get(label) !== opened?.get(label)
    return { label, before: shown(now), after: shown(isEdited ? edited?.get(label) : now) }
  })
}
