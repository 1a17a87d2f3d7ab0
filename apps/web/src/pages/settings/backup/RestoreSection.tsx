import type { OwnData, RestoreSteps } from '@steward/contracts'
import { useState } from 'react'
import { useT } from '../../../messages/index.ts'
import { CodeLine, Disclosure, Section, Segmented } from '../../../ui/index.ts'

type Source = keyof OwnData['restore']

export function RestoreSection({ restore }: Pick<OwnData, 'restore'>) {
  const t = useT()
  const [chosen, setChosen] = useState<Source>('nightly')
  const hasCopy = restore.nightly.length > 0
  const options = (['nightly', 'download'] as const).map((value) => ({ value, label: t(`ownData:source-${value}`) }))
  return (
    <Section label={t('ownData:restore')}>
      <div className="grid content-start gap-4">
        <p className="max-w-[68ch]">{t('ownData:restoreWhy')}</p>
        {hasCopy && (
          <div>
            <Segmented label={t('ownData:source')} value={chosen} options={options} onChange={setChosen} />
          </div>
        )}
        {restore[hasCopy ? chosen : 'download'].map((steps, index) => (
          <Steps key={steps.where} steps={steps} isOpen={index === 0} />
        ))}
      </div>
    </Section>
  )
}

function Steps({ steps: { where, commands }, isOpen }: { steps: RestoreSteps; isOpen: boolean }) {
  const t = useT()
  const has = (start: string) => commands.some((command) => command.startsWith(start))
  return (
    <Disclosure summary={t(`ownData:where-${where}`)} open={isOpen}>
      <div className="max-w-[68ch] text-sm text-ink-2">
        <p>{t(`ownData:how-${where}`)}</p>
        {has('pct push ') && <p>{t('ownData:copyToNode')}</p>}
        {has('pct exec CTID ') && <p>{t('ownData:replaceId')}</p>}
      </div>
      <div>
        {commands.map((command) => (
          <CodeLine key={command} command={command} />
        ))}
      </div>
    </Disclosure>
  )
}
