import type { Explanation } from '@steward/contracts'
import type { ReactNode } from 'react'
import { useLocale } from '../messages/index.ts'
import { CodeLine, ResultColumn, Section } from '../ui/index.ts'

/** What to do about a cause, or the next check. `children` follow the text. */
export function Remedy({ cause, children }: Pick<Explanation, 'cause'> & { children?: ReactNode }) {
  const { t, locale } = useLocale()
  return (
    <Section bare label={t(cause?.isConclusive ? 'causes:repair' : 'causes:nextCheck')}>
      <div className="grid grid-cols-1 gap-2 border-t border-line pt-2 text-sm wrap-anywhere">
        <p className="max-w-[74ch]">
          {cause?.isGone ? t('findings:causeGone') : (cause?.remedy[locale] ?? t('causes:unknownRemedy'))}
        </p>
        {!cause?.isGone && cause?.commands.map((command) => <CodeLine key={command} command={command} />)}
        {children}
      </div>
    </Section>
  )
}

export function RuledOut({ ruledOut }: Pick<Explanation, 'ruledOut'>) {
  const { t, locale } = useLocale()
  return (
    <ResultColumn label={t('causes:ruledOut')} lines={ruledOut.map((text) => ({ mark: 'ok', text: text[locale] }))} />
  )
}
