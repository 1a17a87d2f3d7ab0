import { type ReactNode, useState } from 'react'
import { useT } from '../messages/index.ts'
import { FoldedSection } from '../ui/index.ts'

type Props = { small: string; open: boolean; children: (showsCommands: boolean) => ReactNode }

/** The steps of a plan or run, one line each. One press shows the commands of all of them. */
export function StepList({ small, open, children }: Props) {
  const t = useT()
  const [showsCommands, setShowsCommands] = useState(false)
  return (
    <FoldedSection
      label={t('run:stepList')}
      small={small}
      open={open || showsCommands}
      action={
        <button type="button" className="link-action tap" onClick={() => setShowsCommands(!showsCommands)}>
          {t(showsCommands ? 'run:hideCommands' : 'run:showCommands')}
        </button>
      }
    >
      {children(showsCommands)}
    </FoldedSection>
  )
}
