import { readBackupKey } from '@steward/pve-format'
import { useRef, useState } from 'react'
import { api, useSubmit } from '../../api/index.ts'
import { FormError, useClusterId } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { Button, CopyButton, saveAs, StatusLabel } from '../../ui/index.ts'
import type { FieldFrameProps } from './ChoiceField.tsx'

type Props = FieldFrameProps & { storage: string; value: string; onChange: (value: string) => void }

/** A Backup Server's encryption key: a new one, which is downloaded and shown only here, or one from a file. */
export function BackupKeyField({ label, hint, error, storage, value, onChange }: Props) {
  const t = useT()
  const cluster = useClusterId()
  const picker = useRef<HTMLInputElement>(null)
  const [generated, setGenerated] = useState<string | null>(null)
  const [fileProblem, setFileProblem] = useState<'invalid' | 'passphrase' | null>(null)
  const download = (file: string) => saveAs(`${storage || 'pbs'}.enc`, file)
  const generate = useSubmit(async () => {
    const { file } = await api.createBackupKey({ params: { cluster } })
    setFileProblem(null)
    setGenerated(file)
    download(file)
    onChange(file)
  })
  async function choose(file: File) {
    const text = await file.slice(0, 4096).text()
    const key = readBackupKey(text)
    setFileProblem(typeof key === 'string' ? key : null)
    if (typeof key !== 'string') onChange(text)
  }
  const key = readBackupKey(value)
  const problem = fileProblem ? t(`storageSetup:key-${fileProblem}`) : error
  return (
    <fieldset className="m-0 grid min-w-0 grid-cols-1 gap-2 border-0 p-0">
      <legend className="pb-2 text-sm font-medium">{label}</legend>
      {value === generated ? (
        <>
          <p className="text-sm font-medium">{t('storageSetup:keyShownOnce')}</p>
          <p className="rounded-md bg-sunk p-3 font-mono text-xs wrap-anywhere select-all">{generated}</p>
          <p className="flex flex-wrap items-center gap-2">
            <Button size="small" icon="download" onClick={() => download(generated)}>
              {t('storageSetup:keyDownload')}
            </Button>
            <CopyButton text={generated} />
          </p>
        </>
      ) : (
        <p className="flex flex-wrap gap-2">
          <Button icon="download" busy={generate.busy} onClick={() => generate.run()}>
            {t('storageSetup:keyGenerate')}
          </Button>
          <Button onClick={() => picker.current?.click()}>{t('storageSetup:keyChoose')}</Button>
        </p>
      )}
      <input
        ref={picker}
        type="file"
        hidden
        onChange={({ target }) => {
          const [file] = target.files ?? []
          if (file) void choose(file)
        }}
      />
      {typeof key !== 'string' && (
        <StatusLabel mark="ok" wrap>
          {t('storageSetup:keyChosen', { fingerprint: key.fingerprint ?? '?' })}
        </StatusLabel>
      )}
      <FormError error={generate.error} />
      <p className="text-xs text-ink-3">{hint}</p>
      {problem !== undefined && (
        <StatusLabel mark="critical" tone="critical" wrap>
          {problem}
        </StatusLabel>
      )}
    </fieldset>
  )
}
