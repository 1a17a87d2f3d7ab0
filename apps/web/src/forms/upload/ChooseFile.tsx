import type { UploadPlace } from '@steward/runbooks/forms'
import { useId, useRef, useState } from 'react'
import { useNodes } from '../../cluster/index.ts'
import { formatSize } from '../../format/index.ts'
import { useT } from '../../messages/index.ts'
import { Button, CodeLine, sanitizeInlineName, UntrustedText, StatusLabel, TextField } from '../../ui/index.ts'
import { type ExaminedFile, examineFile, type FileProblem, shellQuoteFileName } from './examine-file.ts'

/**
 * The file picker's filters. Disk images are not filtered: for those that PVE refuses, the form explains how to convert
 * them.
 */
const accepted = { iso: '.iso,.img', vztmpl: '.tar,.gz,.xz,.zst,.bz2', import: undefined }

export type ChosenFile = ExaminedFile & { file: File; sha256: string }
type Props = {
  place: UploadPlace
  onChosen: (chosen: ChosenFile) => void
  /** Called for every new file: earlier results no longer apply. */
  onOther: () => void
}

/** Picks a local file. A disk image is inspected first, before gigabytes are uploaded in vain. */
export function ChooseFile({ place, onChosen, onOther }: Props) {
  const t = useT()
  const id = useId()
  const input = useRef<HTMLInputElement>(null)
  const [chosen, setChosen] = useState<(ExaminedFile & { file: File }) | null>(null)
  const [sum, setSum] = useState('')
  const typed = sum.trim().toLowerCase()
  const wrong = typed !== '' && !/^[0-9a-f]{64}$/.test(typed)
  const row = useNodes().rows.find(({ name }) => name === place.node)
  const free = row?.rootMax && row.rootUsed !== null ? row.rootMax - row.rootUsed : null
  const last = useRef<File>(undefined)
  const choose = async (file: File | undefined) => {
    last.current = file
    setChosen(null)
    onOther()
    if (!file) return
    const examined = await examineFile(place, file)
    // Another file may have been chosen while this one was examined.
    if (last.current === file) setChosen({ file, ...examined })
  }
  return (
    <>
      <div className="flex flex-wrap items-center gap-3">
        <input
          ref={input}
          id={id}
          type="file"
          className="sr-only"
          tabIndex={-1}
          accept={place.disk ? undefined : accepted[place.content]}
          aria-label={t('run:uploadChoose')}
          onChange={({ target }) => void choose(target.files?.[0])}
        />
        <Button icon="plus" onClick={() => input.current?.click()}>
          {t('run:uploadChoose')}
        </Button>
        {chosen && (
          <span className="text-sm">
            <UntrustedText text={chosen.file.name} max={80} /> · {formatSize(chosen.file.size)}
          </span>
        )}
      </div>
      {chosen?.problem && <Problem problem={chosen.problem} chosen={chosen} />}
      {chosen && !chosen.problem && (
        <>
          {chosen.inside?.bytes && (
            <p className="text-sm text-ink-2">
              {t('run:uploadInside', { size: formatSize(chosen.inside.bytes), name: chosen.name })}
            </p>
          )}
          {free !== null && free < chosen.file.size && (
            <StatusLabel mark="warn" tone="warn" wrap>
              {t('run:uploadTemp', { node: sanitizeInlineName(place.node), free: formatSize(free) })}
            </StatusLabel>
          )}
          <TextField
            label={t('run:uploadSum')}
            hint={t('run:uploadSumWhy')}
            error={wrong ? t('run:uploadSumWrong') : null}
            mono
            spellCheck={false}
            value={sum}
            onChange={({ target }) => setSum(target.value)}
          />
          <div className="flex flex-wrap items-center gap-2">
            <Button
              variant="primary"
              off={wrong ? t('run:uploadSumWrong') : null}
              onClick={() => onChosen({ ...chosen, sha256: typed })}
            >
              {t('run:uploadStart')}
            </Button>
          </div>
        </>
      )}
    </>
  )
}

/** Explains why a file cannot be uploaded, and the steps that fix it on the user's device. */
function Problem({ problem, chosen }: { problem: FileProblem; chosen: ExaminedFile & { file: File } }) {
  const t = useT()
  const convert = `qemu-img convert -O qcow2 ${shellQuoteFileName(chosen.file.name)} disk.qcow2`
  const command = problem === 'foreign' || problem === 'part' ? convert : chosen.unpack
  return (
    <div>
      <StatusLabel mark="critical" tone="critical" wrap>
        {t(`run:upload-${problem}`)}
      </StatusLabel>
      {command !== undefined && <CodeLine command={command} />}
    </div>
  )
}
