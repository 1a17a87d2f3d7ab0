import { useId, useState } from 'react'
import { useGuests, useNodes } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { CheckField, sanitizeInlineName, Segmented, SelectField, TextField } from '../../ui/index.ts'
import { ApplicationChoice } from './ApplicationChoice.tsx'
import { actionKinds, type Draft, targets, toggled } from './draft.ts'
import { useUpdatableApplications } from './use-updatable-applications.ts'

type Props = { draft: Draft; onChange: (change: Partial<Draft>) => void }

export function ActionFields({ draft, onChange }: Props) {
  const t = useT()
  const { kind } = draft
  const offered = useUpdatableApplications(draft).map(({ name }) => name)
  return (
    <>
      <SelectField
        label={t('schedules:action')}
        value={kind}
        onChange={({ target }) =>
          onChange({ kind: actionKinds.find((candidate) => candidate === target.value) ?? kind })
        }
      >
        {actionKinds.map((candidate) => (
          <option key={candidate} value={candidate}>
            {t(`schedules:action-${candidate}`)}
          </option>
        ))}
      </SelectField>
      {kind === 'node-updates' ? (
        <NodeFields draft={draft} onChange={onChange} />
      ) : (
        <GuestFields draft={draft} onChange={onChange} />
      )}
      {kind === 'application-updates' && (
        <ApplicationChoice names={draft.applications} offered={offered} onChange={onChange} />
      )}
      {kind === 'snapshot' && (
        <div className="grid grid-cols-2 gap-3 max-sm:grid-cols-1">
          <TextField
            inputMode="numeric"
            label={t('schedules:keepCount')}
            hint={t('schedules:keepWhy')}
            value={draft.keepCount}
            onChange={({ target }) => onChange({ keepCount: target.value })}
          />
          <TextField
            inputMode="numeric"
            label={t('schedules:keepDays')}
            value={draft.keepDays}
            onChange={({ target }) => onChange({ keepDays: target.value })}
          />
        </div>
      )}
    </>
  )
}

function NodeFields({ draft, onChange }: Props) {
  const t = useT()
  const all = useNodes().rows.flatMap(({ name, ghost }) => (ghost ? [] : name))
  const nodes = draft.nodes ?? all
  return (
    <>
      <fieldset className="flex flex-wrap gap-x-4">
        <legend className="text-sm font-medium">{t('schedules:nodes')}</legend>
        {[...new Set([...all, ...nodes])].map((node) => (
          <CheckField
            key={node}
            label={sanitizeInlineName(node, 63)}
            checked={nodes.includes(node)}
            onChange={() => onChange({ nodes: toggled(nodes, node) })}
          />
        ))}
      </fieldset>
      {all.length > 1 && (
        <SelectField
          label={t('schedules:runningGuests')}
          value={draft.runningGuests}
          onChange={({ target }) => onChange({ runningGuests: target.value === 'shutdown' ? 'shutdown' : 'migrate' })}
        >
          <option value="migrate">{t('schedules:guests-migrate')}</option>
          <option value="shutdown">{t('schedules:guests-shutdown')}</option>
        </SelectField>
      )}
    </>
  )
}

function GuestFields({ draft, onChange }: Props) {
  const t = useT()
  const listId = useId()
  const guests = useGuests().rows
  const { target } = draft
  const names = new Set(guests.flatMap(({ tags, pool }) => (target === 'tag' ? tags : (pool ?? []))))
  return (
    <fieldset className="grid grid-cols-1 gap-2">
      <legend className="pb-1.25 text-sm font-medium">{t('schedules:target')}</legend>
      <Segmented
        label={t('schedules:target')}
        value={target}
        options={targets.map((value) => ({ value, label: t(`schedules:target-${value}`) }))}
        onChange={(value) => onChange({ target: value })}
      />
      {target === 'vmids' && <GuestChoice draft={draft} onChange={onChange} />}
      {(target === 'tag' || target === 'pool') && (
        <>
          <TextField
            label={t(`schedules:target-${target}`)}
            list={listId}
            value={draft[target]}
            onChange={(event) => onChange({ [target]: event.target.value })}
          />
          <datalist id={listId}>
            {[...names].toSorted().map((name) => (
              <option key={name}>{name}</option>
            ))}
          </datalist>
        </>
      )}
    </fieldset>
  )
}

/** Longer lists get a filter, and show this many besides the chosen guests. */
const maxShown = 30

function GuestChoice({ draft: { vmids }, onChange }: Props) {
  const t = useT()
  const [filter, setFilter] = useState('')
  const guests = useGuests().rows.filter(({ template }) => !template)
  const labels = new Map(guests.map(({ vmid, name }) => [vmid, `${sanitizeInlineName(name ?? '', 40)} ${vmid}`]))
  const found = [...labels].flatMap(([vmid, label]) =>
    label.toLowerCase().includes(filter.trim().toLowerCase()) ? vmid : [],
  )
  // A chosen guest that no longer exists stays in the list, so that it can be taken out.
  const shown = [...new Set([...vmids, ...found.slice(0, maxShown)])].toSorted((a, b) => a - b)
  return (
    <>
      {guests.length > maxShown && (
        <TextField label={t('schedules:filter')} value={filter} onChange={({ target }) => setFilter(target.value)} />
      )}
      <div className="grid grid-cols-2 gap-x-4 wrap-anywhere md:grid-cols-3">
        {shown.map((vmid) => (
          <CheckField
            key={vmid}
            label={labels.get(vmid) ?? String(vmid)}
            checked={vmids.includes(vmid)}
            onChange={() => onChange({ vmids: toggled(vmids, vmid) })}
          />
        ))}
      </div>
    </>
  )
}
