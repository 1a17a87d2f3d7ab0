import { splitNodeUrl } from '@steward/runbooks/forms'
import type { ReactNode } from 'react'
import { useState } from 'react'
import { useT } from '../../messages/index.ts'
import {
  Button,
  Entries,
  Entry,
  Fingerprint,
  IconButton,
  UntrustedText,
  StatusLabel,
  TextField,
} from '../../ui/index.ts'
import { CertificateField } from './CertificateField.tsx'

type Props = {
  label: ReactNode
  hint?: string
  error: string | undefined
  value: string
  onChange: (value: string) => void
}

/** Further nodes, each with a certificate that the user has confirmed. */
export function MoreNodesField({ label, hint, error, value, onChange }: Props) {
  const t = useT()
  const [adds, setAdds] = useState(false)
  const lines = value.split('\n').filter(Boolean)
  return (
    <fieldset className="m-0 grid min-w-0 content-start justify-items-start gap-3 border-0 p-0">
      <legend className="pb-2 text-sm font-medium">{label}</legend>
      {lines.length > 0 && (
        <Entries>
          {lines.map((line) => {
            const [host = '', port = '', fingerprint = ''] = line.split(' ')
            const name = `${host}:${port}`
            return (
              <Entry
                key={line}
                aside={
                  <IconButton
                    icon="x"
                    label={t('run:moreNodesRemove', { name })}
                    onClick={() => onChange(lines.filter((other) => other !== line).join('\n'))}
                  />
                }
              >
                <UntrustedText text={name} mono />
                <Fingerprint value={fingerprint} />
              </Entry>
            )
          })}
        </Entries>
      )}
      {adds ? (
        <NewNode
          onAdd={(line) => {
            onChange([...lines.filter((other) => other !== line), line].join('\n'))
            setAdds(false)
          }}
        />
      ) : (
        <Button size="small" icon="plus" onClick={() => setAdds(true)}>
          {t('run:moreNodesAdd')}
        </Button>
      )}
      {hint !== undefined && <p className="text-xs text-ink-3">{hint}</p>}
      {error !== undefined && (
        <StatusLabel mark="critical" tone="critical">
          {error}
        </StatusLabel>
      )}
    </fieldset>
  )
}

function NewNode({ onAdd }: { onAdd: (line: string) => void }) {
  const t = useT()
  const [text, setText] = useState('')
  const [fingerprint, setFingerprint] = useState('')
  const { address = text.trim(), port = '8006' } = splitNodeUrl(text) ?? {}
  return (
    <div className="grid w-full content-start justify-items-start gap-3">
      <div className="w-full">
        <TextField
          label={t('run:moreNodesAddress')}
          hint={t('run:moreNodesHint')}
          value={text}
          mono
          spellCheck={false}
          onChange={({ target }) => setText(target.value)}
        />
      </div>
      <CertificateField
        label={t('run:moreNodesCertificate')}
        error={undefined}
        at={{ address, port }}
        value={fingerprint}
        onChange={setFingerprint}
      />
      <Button
        size="small"
        off={fingerprint === '' ? t('run:certFirst') : null}
        onClick={() => onAdd(`${address} ${port} ${fingerprint}`)}
      >
        {t('run:moreNodesTake')}
      </Button>
    </div>
  )
}
