import type { SettingsVersions, VersionKind } from '@steward/contracts'
import { useState } from 'react'
import { useT } from '../../messages/index.ts'
import { Button, Entries } from '../../ui/index.ts'
import { VersionEntry } from '../../versions/index.ts'

type Props = { found: SettingsVersions; kind: VersionKind; id: string }

const step = 30

export function ChangeEntries({ found: { versions, settings }, kind, id }: Props) {
  const t = useT()
  const [shown, setShown] = useState(step)
  return (
    <div className="grid justify-items-stretch gap-3">
      <Entries>
        {versions.slice(0, shown).map((version) => (
          <VersionEntry key={version.id} version={{ ...version, kind, subject: id, settings }} named={false} />
        ))}
      </Entries>
      {versions.length > shown && (
        <div>
          <Button onClick={() => setShown(shown + step)}>{t('more')}</Button>
        </div>
      )}
    </div>
  )
}
