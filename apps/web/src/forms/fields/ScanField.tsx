import type { StorageScan } from '@steward/contracts'
import type { FormContext } from '@steward/runbooks/forms'
import { reachOf } from '@steward/verdicts'
import { type ComponentProps, useState } from 'react'
import { api, useSubmit } from '../../api/index.ts'
import { FormError, useClusterId } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { Button, sanitizeInlineName, TextField, UntrustedText } from '../../ui/index.ts'

type Props = {
  type: 'nfs' | 'cifs'
  about: FormContext
  input: ComponentProps<typeof TextField>
  onChoose: (value: string) => void
}

/** An export or share: typed, or chosen from what PVE finds on the server. */
export function ScanField({ type, about: { typed, nodes }, input, onChoose }: Props) {
  const t = useT()
  const cluster = useClusterId()
  const server = String(typed['server'] ?? '').trim() || undefined
  const wanted = typeof typed['nodes'] === 'object' ? typed['nodes'] : []
  const node = nodes.find((row) => reachOf(row).isMember && (wanted.length === 0 || wanted.includes(row.name)))?.name
  const [result, setResult] = useState<{ of: string; scan: StorageScan } | null>(null)
  const scan = useSubmit(async () => {
    if (server === undefined || node === undefined) return
    setResult(null)
    setResult({
      of: server,
      scan: await api.scanStorage({ params: { cluster, node }, body: { type, server } }),
    })
  })
  const missing = server === undefined ? 'server' : node === undefined ? 'node' : null
  const found = result?.of === server ? result?.scan.found : undefined
  return (
    <div className="grid grid-cols-1 gap-2">
      <TextField {...input} mono spellCheck={false} autoCapitalize="none" />
      <p>
        <Button
          icon="search"
          busy={scan.busy}
          off={missing && t(`storageSetup:scanNeeds-${missing}`)}
          onClick={() => scan.run()}
        >
          {t('storageSetup:scan')}
        </Button>
      </p>
      <FormError error={scan.error} />
      <div role="status" className="text-sm text-ink-2 empty:hidden">
        {scan.error || found?.length === 0
          ? t(type === 'nfs' ? 'storageSetup:scanNothingNfs' : 'storageSetup:scanNothing')
          : found && t('storageSetup:scanFound', { node: sanitizeInlineName(result?.scan.node ?? '') })}
      </div>
      {found && found.length > 0 && (
        <ul className="grid max-h-72 gap-1.5 overflow-y-auto p-0.5">
          {found.map(({ name, note }) => (
            <li key={name} className="flex flex-wrap items-center gap-x-3">
              <Button wrap aria-pressed={name === input.value} onClick={() => onChoose(name)}>
                <UntrustedText text={name} max={255} mono />
              </Button>
              <span className="text-xs text-ink-3">
                <UntrustedText text={note} max={120} />
              </span>
            </li>
          ))}
        </ul>
      )}
    </div>
  )
}
