import type { DiskRow } from '@steward/contracts'
import { useState } from 'react'
import { useT } from '../../messages/index.ts'
import { RadioField, SelectField } from '../../ui/index.ts'
import { optionLabel } from './disk-texts.ts'
import { PlanEditor } from './PlanEditor.tsx'
import type { TabContext } from './tab-context.ts'
import { useStorageName } from './use-storage-name.tsx'

const types = ['lvmthin', 'zfspool', 'dir'] as const

export function UseDiskForm({ disk, node, survey, editor }: TabContext & { disk: DiskRow }) {
  const t = useT()
  const [type, setType] = useState<(typeof types)[number]>('lvmthin')
  const [mirrorId, setMirrorId] = useState('')
  const { name, field } = useStorageName(
    node,
    type === 'dir' ? 'backups' : disk.type === 'ssd' || disk.type === 'nvme' ? 'ssd' : 'data',
  )
  const others = survey.disks.filter(({ id, obstacle }) => type === 'zfspool' && id !== disk.id && obstacle === null)
  const mirror = others.find(({ id }) => id === mirrorId)
  const wipe = [disk, mirror].some((chosen) => chosen?.partitions.length)
  const input = { node, serial: disk.id, type, wipe, ...(mirror && { mirror: mirror.id }) }
  return (
    <PlanEditor
      request={name ? { runbook: 'disk-use', input: { ...input, storage: name } } : null}
      label={t('disks:use')}
      onClose={editor.close}
    >
      {field}
      <div role="radiogroup" aria-label={t('disks:purpose')}>
        {types.map((candidate) => (
          <RadioField
            key={candidate}
            name="storage-type"
            label={
              <>
                {t(`disks:for-${candidate}`)} <span className="text-ink-3">· {t(`disks:type-${candidate}`)}</span>
              </>
            }
            checked={candidate === type}
            onChange={() => setType(candidate)}
          />
        ))}
      </div>
      {others.length > 0 && (
        <SelectField
          label={t('disks:mirrorWith')}
          value={mirror?.id ?? ''}
          onChange={({ target }) => setMirrorId(target.value)}
        >
          <option value="">{t('disks:noMirror')}</option>
          {others.map((other) => (
            <option key={other.id} value={other.id}>
              {optionLabel(t, other)}
            </option>
          ))}
        </SelectField>
      )}
    </PlanEditor>
  )
}
