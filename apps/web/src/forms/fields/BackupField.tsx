import { parseBackupName } from '@steward/pve-format'
import { isStorageActive, backupVerdict } from '@steward/verdicts'
import type { FormContext } from '@steward/runbooks/forms'
import { useQueries } from '@tanstack/react-query'
import { type ReactNode, useState } from 'react'
import { pveQuery } from '../../api/index.ts'
import { useClusterId } from '../../cluster/index.ts'
import { formatClock, formatDay, formatSize } from '../../format/index.ts'
import { useLocale } from '../../messages/index.ts'
import { sanitizeInlineName, SelectField } from '../../ui/index.ts'

type Props = {
  label: ReactNode
  hint?: string
  error: string | undefined
  /** A node that can read the backups. */
  node: string | null
  storages: FormContext['storages']
  guests: FormContext['guests']
  value: string
  onChange: (value: string) => void
}

/** The backups that a node can read, newest first. If a link has chosen one, only those of the same guest. */
export function BackupField({ node, storages, guests, value, onChange, ...frame }: Props) {
  const { t, locale } = useLocale()
  const cluster = useClusterId()
  const [vmid] = useState(() => parseBackupName(value)?.vmid)
  const places = storages.filter((row) => row.node === node && row.content.includes('backup') && isStorageActive(row))
  const lists = useQueries({
    queries: places.map(({ storage }) =>
      pveQuery(
        cluster,
        'storageContent',
        { node: node ?? '', storage },
        { content: 'backup', ...(vmid !== undefined && { vmid: String(vmid) }) },
      ),
    ),
  })
  const rows = lists
    .flatMap(({ data }) => data?.data ?? [])
    .filter(({ volid }) => parseBackupName(volid) !== null)
    .toSorted((a, b) => (b.ctime ?? 0) - (a.ctime ?? 0))
  const nameOf = (volid: string, isOfFormerGuest = false) => {
    const id = String(parseBackupName(volid)?.vmid ?? '')
    const name = guests.find((row) => row.id === id)?.name
    return name && !isOfFormerGuest ? `${sanitizeInlineName(name, 40)} (${id})` : id
  }
  function faultOf(file: Parameters<typeof backupVerdict>[0]) {
    const { fault } = backupVerdict(file)
    return fault && t(`run:backup-${fault}`)
  }
  const isKnown = rows.some(({ volid }) => volid === value)
  const isReading = lists.some(({ isPending }) => isPending)
  return (
    <SelectField {...frame} value={value} onChange={({ target }) => onChange(target.value)}>
      {value === '' && (
        <option value="">{t(isReading ? 'common:asking' : rows.length > 0 ? 'run:choose' : 'run:noChoice')}</option>
      )}
      {value !== '' && !isKnown && <option value={value}>{sanitizeInlineName(value, 80)}</option>}
      {rows.map(({ volid, ctime, size, notes = '', ...file }) => (
        <option key={volid} value={volid}>
          {[
            ctime === undefined ? sanitizeInlineName(volid, 80) : `${formatDay(ctime, locale)} ${formatClock(ctime)}`,
            faultOf(file),
            vmid === undefined && nameOf(volid, file.isOfFormerGuest),
            file.isOfFormerGuest && t('run:backupOfRemoved'),
            size !== undefined && formatSize(size),
            sanitizeInlineName(volid.split(':')[0] ?? '', 40),
            notes.trim() !== '' && sanitizeInlineName(notes.trim().replaceAll(/\s+/g, ' '), 60),
          ]
            .filter(Boolean)
            .join(' · ')}
        </option>
      ))}
    </SelectField>
  )
}
