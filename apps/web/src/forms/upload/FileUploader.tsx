import type { Upload } from '@steward/contracts'
import type { UploadPlace } from '@steward/runbooks/forms'
import type { ApiError } from '../../api/index.ts'
import { FormError, useStorages } from '../../cluster/index.ts'
import { formatDuration, formatSize } from '../../format/index.ts'
import { useLocale, useT } from '../../messages/index.ts'
import { translateRunMessage, joinSentences } from '../../runs/index.ts'
import { Button, Meter, UntrustedText, StatusLabel } from '../../ui/index.ts'
import { EnableContentOffer } from '../fields/EnableContentOffer.tsx'
import { ChooseFile } from './ChooseFile.tsx'
import { useUpload } from './use-upload.ts'

type NewProps = {
  place: UploadPlace
  onDone: (upload: Upload) => void
  /** Existing files can be chosen as well. */
  isListed?: boolean
}

/** Uploads a file from this device and shows the progress until PVE has stored it. */
export function FileUploader({ place, onDone, isListed = false }: NewProps) {
  const { upload, perSecond, error, busy, start, cancel, forget } = useUpload(onDone)
  const row = useStorages().rows.find(({ node, storage }) => node === place.node && storage === place.storage)
  if (row && !row.content.includes(place.content)) return <EnableContentOffer place={place} />
  return (
    <div className="flex flex-col gap-3">
      {busy ? (
        <Sending upload={upload} perSecond={perSecond} onCancel={cancel} />
      ) : (
        <ChooseFile place={place} onChosen={(chosen) => start(place, chosen)} onOther={forget} />
      )}
      <Refused error={error} isListed={isListed} />
      {upload && !busy && <UploadResult upload={upload} />}
    </div>
  )
}

/** Problems with the file itself have their own strings. All others are shown as usual errors. */
function Refused({ error, isListed }: { error: ApiError | null; isListed: boolean }) {
  const t = useT()
  const says = Object.values(error?.body?.says ?? {})
  if (says.length === 0) return <FormError error={error} />
  const isThere = says.some(({ key }) => key === 'upload.there')
  const messages = says.map((said) => translateRunMessage(t, said))
  return (
    <div role="alert">
      <StatusLabel mark="critical" tone="critical" wrap>
        {joinSentences(isListed && isThere ? [...messages, t('run:uploadThere')] : messages)}
      </StatusLabel>
    </div>
  )
}

export const volumeFileName = (volid: string) => volid.slice(volid.indexOf('/') + 1)

function Sending({
  upload,
  perSecond,
  onCancel,
}: {
  upload: Upload | null
  perSecond: number | null
  onCancel: () => void
}) {
  const { t, locale } = useLocale()
  const { sent = 0, bytes = 0, state = 'ready' } = upload ?? {}
  const left = perSecond === null || perSecond === 0 ? null : (bytes - sent) / perSecond
  const phrases = [
    t('run:uploadOf', { sent: formatSize(sent), bytes: formatSize(bytes) }),
    ...(perSecond === null ? [] : [`${formatSize(perSecond)}/s`]),
    ...(left === null ? [] : [t('run:uploadLeft', { time: formatDuration(left, locale) })]),
  ]
  return (
    <div className="flex flex-col gap-2" role="status">
      <Meter fraction={bytes === 0 ? 0 : sent / bytes} label={t('run:uploadStart')} />
      <p className="text-sm text-end whitespace-nowrap">
        {state === 'storing' ? t('run:uploadStoring') : upload ? phrases.join(' · ') : t('run:uploadChecking')}
      </p>
      {state !== 'storing' && (
        <div className="flex flex-wrap items-center gap-2">
          <Button onClick={onCancel}>{t('cancel')}</Button>
        </div>
      )}
    </div>
  )
}

export function UploadResult({ upload: { state, problem, words: messages, sha256, volid } }: { upload: Upload }) {
  const t = useT()
  if (state === 'done')
    return (
      <StatusLabel mark="ok" wrap>
        {t('run:uploadDone', { name: volumeFileName(volid) })}{' '}
        {sha256 !== null && (
          <span className="text-sm text-ink-3 font-mono text-[0.93em] wrap-anywhere break-all">SHA-256 {sha256}</span>
        )}
      </StatusLabel>
    )
  return (
    <StatusLabel mark="critical" tone="critical" wrap>
      {problem && translateRunMessage(t, problem)}{' '}
      {messages !== null && <UntrustedText text={messages} max={300} mono />}
    </StatusLabel>
  )
}
