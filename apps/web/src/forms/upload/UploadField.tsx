import type { Upload } from '@steward/contracts'
import type { UploadPlace } from '@steward/runbooks/forms'
import { useQuery } from '@tanstack/react-query'
import { type ReactNode, useState } from 'react'
import { pveQuery } from '../../api/index.ts'
import { useClusterId } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { sanitizeInlineName, Notice, SelectField } from '../../ui/index.ts'
import { DownloadOffer } from './DownloadOffer.tsx'
import { UploadResult, volumeFileName, FileUploader } from './FileUploader.tsx'

type Props = {
  label: ReactNode
  hint?: ReactNode
  error?: string | undefined
  /** The destination of an upload; null until it has been chosen. */
  place: UploadPlace | null
  /** Where the expected file is published. */
  url?: string | undefined
  /** The volume that was uploaded or chosen. */
  value: string
  onChange: (volid: string) => void
}

/** The option value for a new upload. No volume can have this name. */
const uploadNew = ':upload'

/** A file on this storage: an existing one, or one that is uploaded now. */
export function UploadField({ label, hint, error, place, url, value, onChange }: Props) {
  const t = useT()
  const cluster = useClusterId()
  const [sent, setSent] = useState<Upload | null>(null)
  const [uploads, setUploads] = useState(false)
  const there = useQuery({
    ...pveQuery(
      cluster,
      'storageContent',
      { node: place?.node ?? '', storage: place?.storage ?? '' },
      { content: place?.content ?? '' },
    ),
    enabled: place !== null,
    retry: false,
  })
  if (place === null) return <SelectField label={label} hint={t('run:uploadPlaceFirst')} disabled />
  const known = (there.data?.data ?? []).map(({ volid }) => volid)
  const isUploading = value === '' && (uploads || (there.data !== undefined && known.length === 0) || there.isError)
  return (
    <div className="flex flex-col gap-3">
      <SelectField
        label={label}
        hint={hint}
        error={error}
        value={isUploading ? uploadNew : value}
        onChange={({ target }) => {
          setUploads(target.value === uploadNew)
          onChange(target.value === uploadNew ? '' : target.value)
        }}
      >
        {known.length > 0 && <option value="">{t('run:choose')}</option>}
        <option value={uploadNew}>{t('run:uploadNew')}</option>
        {[...new Set(value === '' ? known : [...known, value])].map((volid) => (
          <option key={volid} value={volid}>
            {volumeFileName(volid)}
          </option>
        ))}
      </SelectField>
      {url !== undefined && value === '' && there.data && (
        <DownloadOffer key={`${place.node} ${place.storage}`} url={url} place={place} known={known} onDone={onChange} />
      )}
      {there.isError && (
        <Notice tone="warn">
          {t('run:uploadUnread', { storage: sanitizeInlineName(place.storage) })}{' '}
          <button type="button" className="link" onClick={() => void there.refetch()}>
            {t('again')}
          </button>
        </Notice>
      )}
      {isUploading && (
        <FileUploader
          place={place}
          isListed={known.length > 0}
          onDone={(upload) => {
            setSent(upload)
            onChange(upload.volid)
          }}
        />
      )}
      {sent?.volid === value && <UploadResult upload={sent} />}
    </div>
  )
}
