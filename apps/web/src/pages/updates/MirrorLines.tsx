import { packageMirrors } from '@steward/images'
import { useState } from 'react'
import { useT } from '../../messages/index.ts'
import { CodeBlock, Segmented, SelectField } from '../../ui/index.ts'
import { type SourceForm, sourceFiles } from './mirrors.ts'
import { MirrorSpeeds } from './MirrorSpeeds.tsx'

const forms = [
  { value: 'sources', label: '.sources' },
  { value: 'list', label: '.list' },
] as const

/**
 * Ready-made repository entries for a nearby mirror. PVE 8 comes with .list files, PVE 9 with .sources; both read
 * either.
 */
export function MirrorLines({ release, node }: { release: string; node: string }) {
  const t = useT()
  const [id, setId] = useState('official')
  const [form, setForm] = useState<SourceForm>(release.startsWith('8') ? 'list' : 'sources')
  const mirror = packageMirrors.find((candidate) => candidate.id === id)
  return (
    <div className="grid gap-3">
      <p className="text-ink-2">{t('node:mirrorsWhy')}</p>
      <div className="flex flex-wrap items-end gap-4">
        <SelectField label={t('node:mirror')} value={id} onChange={({ target }) => setId(target.value)}>
          {packageMirrors.map((candidate) => (
            <option key={candidate.id} value={candidate.id}>
              {candidate.name}
            </option>
          ))}
        </SelectField>
        <Segmented label={t('node:mirrorForm')} value={form} options={forms} onChange={setForm} />
      </div>
      <MirrorSpeeds node={node} />
      {id === 'aliyun' && <p className="text-ink-2">{t('node:mirrorAliyun')}</p>}
      {mirror &&
        sourceFiles(mirror, release, form).map(({ path, text }) => (
          <div key={path} className="grid gap-1">
            <p className="font-mono text-xs">{path}</p>
            <CodeBlock text={text} label={path} />
          </div>
        ))}
    </div>
  )
}
