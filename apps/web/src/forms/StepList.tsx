import type { FormContext } from '@steward/runbooks/forms'
import type { ReactNode } from 'react'
import { useT } from '../messages/index.ts'
import { translateRunMessage } from '../runs/index.ts'
import { cx, Icon } from '../ui/index.ts'
import { summarizeStep } from './summarize-values.ts'
import type { ListedStep } from './use-form-steps.ts'

type Props = { steps: readonly ListedStep[]; about: FormContext; onGo: (index: number) => void }

const maxValues = 4

/** The steps of a wizard with the values that were chosen. Each can be opened. */
export function StepList({ steps, about, onGo }: Props) {
  const t = useT()
  return (
    <ol aria-label={t('run:askSteps')} className="max-md:flex max-md:items-center max-md:gap-x-5 max-md:pb-4">
      {steps.map(({ index, title, fields, state }, place) => {
        const name = <Title isNow={state === 'now'}>{translateRunMessage(t, { key: title })}</Title>
        return (
          <Item
            key={index}
            number={place + 1}
            state={state}
            values={summarizeStep(fields, about, t).slice(0, maxValues).join(t('comma'))}
          >
            {state !== 'now' ? (
              <button
                type="button"
                className="link-quiet cursor-pointer text-start after:absolute after:inset-0 max-md:after:-inset-2.75"
                onClick={() => onGo(index)}
              >
                {name}
              </button>
            ) : (
              name
            )}
          </Item>
        )
      })}
      <Item number={steps.length + 1} state="later" values={t('run:askPlanWhy')}>
        <Title isNow={false}>{t('run:askPlanStep')}</Title>
      </Item>
    </ol>
  )
}

const Title = ({ isNow, children }: { isNow: boolean; children: string }) => (
  <span className={isNow ? 'font-semibold' : 'font-medium max-md:sr-only'}>{children}</span>
)

const variants = {
  done: 'border-ink bg-ink text-on-ink',
  now: 'border-2 border-accent font-semibold text-accent',
  later: 'border-line-control text-ink-3',
}

type ItemProps = { number: number; state: ListedStep['state']; values: string; children: ReactNode }

function Item({ number, state, values, children }: ItemProps) {
  return (
    <li
      aria-current={state === 'now' ? 'step' : undefined}
      className={cx(
        'relative flex before:absolute before:start-2.5 before:top-6.5 before:bottom-1 before:border-line-2 md:min-h-20 md:gap-x-3 md:pb-5.5 md:not-last:before:border-s',
        state === 'now' && 'gap-x-2',
      )}
    >
      <span
        aria-hidden="true"
        className={cx('grid size-5.5 flex-none place-items-center rounded-md border text-xs', variants[state])}
      >
        {state === 'done' ? <Icon name="check" size={12} /> : number}
      </span>
      <div className="min-w-0 leading-5.5">
        {children}
        <p className="text-xs leading-normal wrap-anywhere text-ink-3 max-md:hidden">{values}</p>
      </div>
    </li>
  )
}
