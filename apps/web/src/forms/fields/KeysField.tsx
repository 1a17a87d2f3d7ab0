import { shellWord } from '@steward/runbooks/forms'
import { type ComponentProps, useId, useRef, useState } from 'react'
import { type T, useT } from '../../messages/index.ts'
import { TextAreaField, Button, StatusLabel } from '../../ui/index.ts'
import { type KeyFileProblem, readKeyFile } from './key-files.ts'
import { SavedKeys } from './SavedKeys.tsx'

/** The file size limit. No list of public keys is this long, so a larger file was chosen by mistake. */
const maxBytes = 256 * 1024
const maxProblems = 5

type Props = Omit<ComponentProps<typeof TextAreaField>, 'value' | 'onChange'> & {
  saved?: ComponentProps<typeof SavedKeys>['saved'] | undefined
  value: string
  onChange: (value: string) => void
}

/** Public SSH keys: saved, pasted or read from files. Private keys in a file are ignored. */
export function KeysField({ saved, value, onChange, ...rest }: Props) {
  const t = useT()
  const id = useId()
  const input = useRef<HTMLInputElement>(null)
  const [problems, setProblems] = useState<readonly KeyFileProblem[]>([])
  const add = async (files: readonly File[]) => {
    const read = await Promise.all(files.map(async (file) => readKeyFile(file.name, await bytesOf(file))))
    const found = read.flatMap(({ keys }) => keys)
    // Users often select the private key together with the public one.
    setProblems(read.flatMap((key) => key.problems).filter(({ kind }) => kind !== 'none' || found.length === 0))
    if (found.length > 0) onChange([...new Set([...linesOf(value), ...found])].join('\n'))
  }
  return (
    <>
      {saved && saved.length > 0 && (
        <SavedKeys saved={saved} chosen={linesOf(value)} onChange={(keys) => onChange(keys.join('\n'))} />
      )}
      <TextAreaField
        {...rest}
        value={value}
        onChange={({ target }) => onChange(target.value)}
        mono
        rows={4}
        spellCheck={false}
        placeholder="ssh-ed25519 AAAA…"
      />
      <div>
        <input
          ref={input}
          id={id}
          type="file"
          multiple
          className="sr-only"
          tabIndex={-1}
          aria-label={t('run:keysFile')}
          onChange={({ target }) => {
            void add([...(target.files ?? [])])
            // Reset the input, so that the same file can be chosen again.
            target.value = ''
          }}
        />
        <Button size="small" icon="plus" onClick={() => input.current?.click()}>
          {t('run:keysFile')}
        </Button>
      </div>
      {[...new Set(problems.map((problem) => describe(problem, t)))].slice(0, maxProblems).map((text) => (
        <StatusLabel key={text} mark="critical" tone="critical" wrap>
          {text}
        </StatusLabel>
      ))}
    </>
  )
}

const bytesOf = async (file: File) =>
  file.size > maxBytes ? new Uint8Array() : new Uint8Array(await file.arrayBuffer())

function describe(problem: KeyFileProblem, t: T): string {
  switch (problem.kind) {
    case 'encoding':
      return t('run:keysFileEncoding')
    case 'none':
      return t('run:keysFileNone')
    case 'ssh2':
      return t('run:keysFileSsh2', { command: `ssh-keygen -i -f ${shellWord(problem.file)} > key.pub` })
    case 'skipped':
      return t('run:keysFileSkipped', { file: problem.file, line: problem.line })
  }
}

const linesOf = (text: string) =>
  text
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '')
