import type { DiskRow } from '@steward/contracts'
import { isZfsStorage } from '@steward/pve-format'
import { useState } from 'react'
import { useGuests, useStorages } from '../../cluster/index.ts'
import { formatSize } from '../../format/index.ts'
import { useT } from '../../messages/index.ts'
import { CheckField, sanitizeInlineName, SelectField } from '../../ui/index.ts'
import { PlanEditor } from './PlanEditor.tsx'
import type { TabContext } from './tab-context.ts'

type Props = TabContext & { disk: DiskRow; direction: 'here' | 'away' }

/** Moves a guest's disk onto this physical disk, or off it. */
export function MoveForm({ disk, direction, node, survey, editor }: Props) {
  const t = useT()
  const guests = useGuests().rows
  const [chosenId, setChosenId] = useState('')
  const [targetId, setTargetId] = useState('')
  const [keeps, setKeeps] = useState<boolean | null>(null)
  const storages = useStorages().rows
  const isTarget = (storage: string) => disk.storages.includes(storage) === (direction === 'here')
  const volumes = survey.guestDisks
    .filter(({ storage }) => !isTarget(storage))
    .map((volume) => ({
      ...volume,
      id: `${volume.vmid} ${volume.key}`,
      guest: guests.find(({ vmid }) => vmid === volume.vmid),
    }))
  const chosen = volumes.find(({ id }) => id === chosenId)
  const content = chosen?.guest?.kind === 'lxc' ? 'rootdir' : 'images'
  const targets = storages.flatMap((row) =>
    row.node === node && isTarget(row.storage) && row.content.includes(content) ? row.storage : [],
  )
  const storage = targets.includes(targetId) ? targetId : targets[0]
  const keepSource = keeps ?? storages.some((row) => row.storage === chosen?.storage && isZfsStorage(row.kind))
  return (
    <PlanEditor
      request={
        chosen && storage
          ? { runbook: 'guest-disk-move', input: { vmid: chosen.vmid, disk: chosen.key, storage, keepSource } }
          : null
      }
      label={t('disks:move')}
      onClose={editor.close}
    >
      {direction === 'away' && (
        <p className="text-ink-2">{t(disk.holdsRoot ? 'disks:awayFromBoot' : 'disks:awayHint')}</p>
      )}
      <SelectField
        label={t('disks:guestDisk')}
        value={chosen?.id ?? ''}
        onChange={({ target }) => setChosenId(target.value)}
      >
        {!chosen && <option value="">{t(volumes.length > 0 ? 'run:choose' : 'run:noChoice')}</option>}
        {volumes.map(({ id, vmid, guest, key, storage: from, sizeBytes }) => (
          <option key={id} value={id}>
            {sanitizeInlineName(
              [guest?.name ?? vmid, key, sizeBytes && formatSize(sizeBytes), from].filter(Boolean).join(' · '),
              140,
            )}
          </option>
        ))}
      </SelectField>
      <SelectField label={t('disks:target')} value={storage ?? ''} onChange={({ target }) => setTargetId(target.value)}>
        {!storage && <option value="">{t('run:noChoice')}</option>}
        {targets.map((id) => (
          <option key={id}>{id}</option>
        ))}
      </SelectField>
      <CheckField
        label={t('disks:keepSource')}
        checked={keepSource}
        onChange={({ target }) => setKeeps(target.checked)}
      />
    </PlanEditor>
  )
}
