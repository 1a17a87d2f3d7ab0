import type { DiskPool } from '@steward/contracts'
import { useState } from 'react'
import { invalidate, useSubmit } from '../../api/index.ts'
import { useT } from '../../messages/index.ts'
import { Button, SelectField } from '../../ui/index.ts'
import { optionLabel } from './disk-texts.ts'
import { emptyDisks } from './groups.ts'
import { PlanEditor } from './PlanEditor.tsx'
import type { TabContext } from './tab-context.ts'

type Props = TabContext & { pool: DiskPool; member: DiskPool['members'][number] }

export function ReplaceForm({ pool, member, node, survey, editor }: Props) {
  const t = useT()
  const [chosenId, setChosenId] = useState('')
  const refresh = useSubmit(() => invalidate('readDisks'))
  const peers = survey.disks.filter(({ id }) =>
    pool.members.some(({ disk, role }) => disk === id && role === member.role),
  )
  const smallest = Math.min(...peers.map(({ sizeBytes }) => sizeBytes))
  const candidates = emptyDisks(survey).toSorted((a, b) => a.sizeBytes - b.sizeBytes)
  const chosen =
    candidates.find(({ id }) => id === chosenId) ??
    candidates.find(({ sizeBytes }) => sizeBytes >= smallest) ??
    candidates.at(-1)
  const input = { node, pool: pool.name, old: member.serial ?? member.name }
  return (
    <PlanEditor
      request={chosen ? { runbook: 'zfs-disk-replace', input: { ...input, serial: chosen.id } } : null}
      label={t('disks:replace')}
      onClose={editor.close}
    >
      {chosen && (
        <SelectField label={t('disks:newDisk')} value={chosen.id} onChange={({ target }) => setChosenId(target.value)}>
          {candidates.map((disk) => (
            <option key={disk.id} value={disk.id}>
              {optionLabel(t, disk)}
            </option>
          ))}
        </SelectField>
      )}
      <p className="text-ink-2">{t(chosen ? 'disks:onlyEmpty' : 'disks:plugIn')}</p>
      <p>
        <Button size="small" busy={refresh.busy} onClick={() => refresh.run()}>
          {t('disks:findDisks')}
        </Button>
      </p>
    </PlanEditor>
  )
}
