import type { RunPlan } from '@steward/contracts'
import { parseForm, withoutSecrets, type FormField as FormFieldOf } from '@steward/runbooks/forms'
import { type ComponentType, type ReactNode, useId, useState } from 'react'
import { createPortal } from 'react-dom'
import { FormError, SlowCallsPausedNotice, useClusterId } from '../cluster/index.ts'
import { useT } from '../messages/index.ts'
import { translateRunMessage, useRunNavItem, type RunRequest } from '../runs/index.ts'
import { Button, ButtonLink, cx, FormBar, Icon, sanitizeInlineName, Loading, PageHead } from '../ui/index.ts'
import { DraftList } from './DraftList.tsx'
import { FormField } from './fields/FormField.tsx'
import { rememberChoices } from './fields/remembered-choices.ts'
import { StepList } from './StepList.tsx'
import { isAdvancedField, summarizeCollapsedFields } from './summarize-values.ts'
import { storeSubmittedForm } from './unsaved.ts'
import type { DraftState } from './use-draft.ts'
import { type ListedStep, useFormSteps } from './use-form-steps.ts'
import { type FormStart, type RunFormState, useRunForm } from './use-run-form.ts'
import { planStep, useStepNavigation } from './use-step-navigation.ts'
import { ValuesSummary } from './ValuesSummary.tsx'
import { formParts } from './form-parts.ts'

type Props = FormStart & {
  /** The last step: the plan for the entered values. `onStarted` is called once it runs. */
  Plan: ComponentType<{
    runRequest: RunRequest
    onStarted: (run: number) => void
    onBack: () => void
    renderSummary: (plan: RunPlan) => ReactNode
  }>
  /** Replaces this form by another draft. */
  onOpen: (draft: string) => void
  lead?: string
}

/** The page of a runbook's form, with its steps, fields and draft. */
export function FormPage({ Plan, onOpen, lead, ...start }: Props) {
  const t = useT()
  const { form, vmid, draft } = start
  const way = useStepNavigation(form)
  const state = useRunForm(start, way.named)
  const { about, keeper } = state
  const steps = useFormSteps({ form, vmid, way, state })
  const [showsAll, setShowsAll] = useState(false)
  const [isTypingText, setTypingText] = useState(false)
  const id = useId()
  const { step, submit, runRequest } = steps
  const resting = submit.error?.body?.node
  const failed =
    resting === undefined ? (
      <FormError error={submit.error} />
    ) : (
      <SlowCallsPausedNotice node={resting} onAgain={() => submit.run()} />
    )
  const cluster = useClusterId()
  const onStarted = (run: number) => {
    const search = { ...(vmid !== undefined && { vmid }), given: state.fromAddress }
    storeSubmittedForm(cluster, run, { key: state.unsavedKey, typed: withoutSecrets(form, about.typed), search })
    rememberChoices(cluster, form, about)
    void keeper.drop()
  }
  const isWizard = form.steps.length > 1
  if (way.at === planStep)
    return runRequest ? (
      <Plan
        runRequest={runRequest}
        onStarted={onStarted}
        onBack={() => way.go(steps.list.at(-1)?.index ?? 0)}
        renderSummary={(plan) => isWizard && <ValuesSummary steps={steps.list} about={about} plan={plan} />}
      />
    ) : (
      <PlanPending
        failure={failed}
        hasFailed={submit.error !== null && resting === undefined}
        onEdit={() => way.go(0)}
      />
    )

  if (!step) return null
  const { before, fields, isLast } = steps
  const { problems } = parseForm(form, about)
  const whole = isLast ? problems[''] : undefined
  const mayFinish = !isLast && Object.keys(problems).length === 0
  const { Lead, Preview } = formParts[form.runbook] ?? {}
  const isReadyMade = about.typed['from'] === 'system' && about.typed['to'] === 'new'
  const name = sanitizeInlineName(about.guest?.name ?? vmid ?? '', 63)
  return (
    <>
      <PageHead
        title={translateRunMessage(t, { key: isReadyMade ? 'new.vm' : form.title, params: { name } })}
        keepsAside
        lead={lead ?? (isWizard ? undefined : t('run:askLead'))}
        aside={
          <span className="inline-flex flex-wrap items-center gap-x-3">
            <Kept state={keeper.state} onNewer={() => location.reload()} />
            <Cancel />
          </span>
        }
      />
      {way.at === 0 && draft === null && keeper.state === 'none' && (
        <DraftList
          runbook={form.runbook}
          guest={vmid}
          onOpen={(opened) => {
            way.named(opened)
            onOpen(opened)
          }}
        />
      )}
      <form
        className={cx(
          'grid grid-cols-1 gap-x-11 border-t-2 border-ink pt-6.5 max-md:pt-4',
          isWizard && 'md:grid-cols-[12.5rem_minmax(0,1fr)]',
          Preview && (isWizard ? 'xl:grid-cols-[12.5rem_minmax(0,1fr)_22rem]' : 'md:grid-cols-2'),
          // At the page's end the buttons rest where they stick, so that a growing preview does not move them mid-press.
          Preview && '-mb-6 max-lg:-mb-8.5',
        )}
        noValidate
        onSubmit={(event) => {
          event.preventDefault()
          steps.press()
        }}
      >
        {isWizard && <StepList steps={steps.list} about={about} onGo={steps.go} />}
        <section
          className="grid max-w-160 content-start gap-x-4 gap-y-5 sm:grid-cols-2"
          aria-labelledby={id}
          onFocus={({ target }) =>
            setTypingText(fields.some((field) => isLookedUp(field) && field.name === target.getAttribute('name')))
          }
          onBlur={() => setTypingText(false)}
        >
          <h2
            id={id}
            className={cx(
              'col-span-full text-xl leading-tight font-medium tracking-snug',
              isWizard ? 'max-md:sr-only' : 'sr-only',
            )}
          >
            {translateRunMessage(t, { key: step.title })}
          </h2>
          {way.at === 0 && Lead && <Lead about={about} />}
          <Fields fields={fields} state={state} showsAll={showsAll} onShowAll={setShowsAll} />
        </section>
        <LaterDefaults steps={steps.list} state={state} />
        {Preview && <Preview form={form} about={about} isPaused={isTypingText} />}
        <div className={cx('mt-7 *:mb-3', isWizard && 'md:col-start-2')}>{failed}</div>
        <FormBar indented={isWizard}>
          {before !== undefined && <Button onClick={() => way.go(before)}>{t('run:askBack')}</Button>}
          <Button
            variant={mayFinish ? 'plain' : 'primary'}
            type="submit"
            busy={steps.isBusy}
            off={whole ? translateRunMessage(t, whole) : null}
          >
            {isLast ? t('run:askPlan') : t('next')}
          </Button>
          {/* Last, so that no button moves when it appears. */}
          {mayFinish && (
            <Button variant="primary" busy={steps.isBusy} onClick={steps.finish}>
              {t('run:askPlan')}
            </Button>
          )}
        </FormBar>
      </form>
    </>
  )
}

/** Renders fields of later steps invisibly so that they can load their defaults, such as a node's bridges. */
function LaterDefaults({
  steps,
  state: { control, about, fill },
}: {
  steps: readonly ListedStep[]
  state: RunFormState
}) {
  const [outside] = useState(() => document.createElement('div'))
  const fields = steps.flatMap((step) =>
    step.state === 'later' ? step.fields.filter(({ kind }) => kind === 'bridge') : [],
  )
  return createPortal(
    fields.map((field) => <FormField key={field.name} field={field} control={control} about={about} onFill={fill} />),
    outside,
  )
}

/** A link back to the page that the form belongs to. The draft is kept. */
function Cancel() {
  const t = useT()
  const place = useRunNavItem()
  return (
    <ButtonLink variant="quiet" {...place.link}>
      {t('cancel')}
    </ButtonLink>
  )
}

/** A plan requests URLs and accounts, which it should not do with half of one. */
const isLookedUp = ({ kind, name }: FormFieldOf): boolean => kind === 'text' && name !== 'name' && name !== 'user'

const shortKinds = new Set<FormFieldOf['kind']>(['number', 'vmid', 'address', 'name', 'secret', 'tags', 'pool'])
/** Whether a field is short enough for two to fit side by side. */
const isShort = (field: FormFieldOf): boolean =>
  shortKinds.has(field.kind) || (field.kind === 'text' && /^(user|github|gitlab|name)$/.test(field.name))

type FieldsProps = {
  fields: readonly FormFieldOf[]
  state: RunFormState
  showsAll: boolean
  onShowAll: (showsAll: boolean) => void
}

/** The fields of one step. Those that most users leave as they are come last, collapsed. */
function Fields({ fields, state, showsAll, onShowAll }: FieldsProps) {
  const t = useT()
  const { about, control, fill, formState } = state
  const advanced = fields.filter((field) => isAdvancedField(field, about))
  // An error is never hidden.
  const isOpen = showsAll || advanced.some((field) => formState.errors[field.name] !== undefined)
  const toField = (field: FormFieldOf) => (
    <div key={field.name} className={cx('min-w-0', !isShort(field) && 'col-span-full')}>
      <FormField field={field} control={control} about={about} onFill={fill} />
    </div>
  )
  return (
    <>
      {fields.filter((field) => !advanced.includes(field)).map(toField)}
      {advanced.length > 0 && (
        <details
          className="group col-span-full min-w-0"
          open={isOpen}
          onToggle={({ currentTarget }) => onShowAll(currentTarget.open)}
        >
          <summary className="flex min-h-control cursor-pointer items-center gap-2 text-sm group-open:*:[svg]:rotate-90">
            <Icon name="right" size={14} />
            <span className="flex-none font-medium">{t('run:askAll')}</span>{' '}
            <span className="w-0 flex-1 truncate text-ink-3 group-open:hidden">
              {summarizeCollapsedFields(advanced, about, t)}
            </span>
          </summary>
          <div className="grid gap-x-4 gap-y-5 pt-3 sm:grid-cols-2">{advanced.map(toField)}</div>
        </details>
      )}
    </>
  )
}

function Kept({ state, onNewer }: { state: DraftState; onNewer: () => void }) {
  const t = useT()
  if (state === 'none') return null
  if (state !== 'changed-elsewhere')
    return (
      <span className={cx('text-sm text-ink-3', state === 'saved' && 'max-sm:sr-only')}>
        {t(state === 'saved' ? 'run:draftSaved' : 'run:draftNotSaved')}
      </span>
    )
  return (
    <span className="text-sm">
      {t('errors:draft-changed')}{' '}
      <button type="button" className="link" onClick={onNewer}>
        {t('run:draftNewer')}
      </button>
    </span>
  )
}

function PlanPending({ failure, hasFailed, onEdit }: { failure: ReactNode; hasFailed: boolean; onEdit: () => void }) {
  const t = useT()
  return (
    <>
      {hasFailed ? <PageHead title={t('run:planTitle')} /> : <Loading rows={5} what={t('run:planReading')} />}
      {failure}
      {hasFailed && (
        <p className="pt-3">
          <Button onClick={onEdit}>{translateRunMessage(t, { key: 'way.edit' })}</Button>
        </p>
      )}
    </>
  )
}
