import { useQuery } from '@tanstack/react-query'
import { pveQuery } from '../../../api/index.ts'
import { useClusterId, useGuests, useStorages } from '../../../cluster/index.ts'
import { useT } from '../../../messages/index.ts'
import { translateRunMessage } from '../../../runs/index.ts'
import { CheckField, sanitizeInlineName, SelectField, sortRows, StatusLabel, TextField } from '../../../ui/index.ts'
import { retentionSpans } from './job-text.ts'
import { invalidFields, isCount, type JobValues, modes } from './job-values.ts'

type Props = { values: JobValues; onChange: (values: JobValues) => void }

/** The properties of a field that is typed or chosen. */
const bind = ({ values, onChange }: Props, name: Exclude<keyof JobValues, 'included' | 'excluded' | 'keep'>) => ({
  value: values[name],
  onChange: ({ target }: { target: { value: string } }) => onChange({ ...values, [name]: target.value }),
})

const nameOptions = (names: readonly string[]) =>
  [...new Set(names)].toSorted().map((name) => (
    <option key={name} value={name}>
      {sanitizeInlineName(name, 63)}
    </option>
  ))

export function JobFields(props: Props) {
  const t = useT()
  const { values } = props
  const storages = useStorages().rows.flatMap(({ storage, content }) => (content.includes('backup') ? [storage] : []))
  return (
    <div className="grid grid-cols-1 content-start gap-3 sm:grid-cols-2">
      <TextField label={t('backups:jobName')} maxLength={512} {...bind(props, 'comment')} />
      <TextField
        ascii
        label={t('backups:schedule')}
        hint={t('backups:scheduleHint')}
        error={invalidFields(values).has('schedule') ? t('backups:scheduleEmpty') : null}
        mono
        maxLength={128}
        spellCheck={false}
        autoCapitalize="none"
        {...bind(props, 'schedule')}
      />
      <SelectField label={t('backups:storage')} {...bind(props, 'storage')}>
        {values.storage === '' && <option value="">{t('backups:nodeDefault')}</option>}
        {nameOptions([values.storage, ...storages].filter(Boolean))}
      </SelectField>
      <SelectField label={translateRunMessage(t, { key: 'backup.mode' })} {...bind(props, 'mode')}>
        {values.mode === '' && <option value="">{t('backups:nodeDefault')}</option>}
        {modes.map((mode) => (
          <option key={mode} value={mode}>
            {translateRunMessage(t, { key: `backup.mode-${mode}` })}
          </option>
        ))}
      </SelectField>
      <div className="grid grid-cols-1 content-start gap-2">
        <SelectField label={t('shell:guests')} {...bind(props, 'selection')}>
          {(['all', 'some', 'pool'] as const).map((kind) => (
            <option key={kind} value={kind}>
              {t(`backups:selection-${kind}`)}
            </option>
          ))}
        </SelectField>
        {values.selection === 'pool' ? <PoolChoice {...props} /> : <GuestChoices {...props} />}
      </div>
      <RetentionFields {...props} />
      <LoadFields {...props} />
    </div>
  )
}

function LoadFields(props: Props) {
  const t = useT()
  const storages = useStorages().rows.flatMap(({ storage, content }) => (content.includes('images') ? [storage] : []))
  return (
    <>
      <TextField
        ascii
        label={t('backups:bandwidth')}
        inputMode="decimal"
        error={invalidFields(props.values).has('limit') ? t('backups:bandwidthRule') : null}
        {...bind(props, 'limitMibPerSec')}
      />
      <SelectField label={t('backups:fleecing')} hint={t('backups:fleecingHint')} {...bind(props, 'fleecingStorage')}>
        <option value="">{t('backups:nodeDefault')}</option>
        {nameOptions([props.values.fleecingStorage, ...storages].filter(Boolean))}
      </SelectField>
    </>
  )
}

function PoolChoice(props: Props) {
  const t = useT()
  const pools = useQuery(pveQuery(useClusterId(), 'pools', {})).data?.data ?? []
  return (
    <SelectField label={t('backups:pool')} {...bind(props, 'pool')}>
      {nameOptions([props.values.pool, ...pools.map(({ poolid }) => poolid)])}
    </SelectField>
  )
}

/** A tick always means that the guest is backed up. VMIDs that only the job knows are listed too. */
function GuestChoices({ values, onChange }: Props) {
  const t = useT()
  const guests = sortRows(useGuests().rows, ({ name, id }) => name ?? id, false)
  const isAll = values.selection === 'all'
  const listed = new Set(isAll ? values.excluded : values.included)
  const known = new Set(guests.map(({ vmid }) => vmid))
  const others = isAll ? [] : values.included.filter((vmid) => !known.has(vmid))
  const toggle = (vmid: number) => {
    const next = listed.has(vmid) ? [...listed].filter((other) => other !== vmid) : [...listed, vmid]
    onChange({ ...values, ...(isAll ? { excluded: next } : { included: next }) })
  }
  return (
    <fieldset>
      <legend className="sr-only">{t('backups:selection-some')}</legend>
      {/* The height cuts a row in half, which shows that the list scrolls. */}
      <div className="max-h-44 overflow-y-auto touch:max-h-72">
        {[...others.map((vmid) => ({ vmid, name: t('backups:notFound') })), ...guests].map(({ vmid, name }) => (
          <CheckField
            key={vmid}
            label={`${sanitizeInlineName(name ?? '', 63)} ${vmid}`}
            checked={listed.has(vmid) !== isAll}
            onChange={() => toggle(vmid)}
          />
        ))}
      </div>
      {invalidFields(values).has('guests') && (
        <StatusLabel mark="critical" tone="critical">
          {t('backups:chooseGuest')}
        </StatusLabel>
      )}
    </fieldset>
  )
}

function RetentionFields(props: Props) {
  const t = useT()
  const { values, onChange } = props
  const isEmpty = invalidFields(values).has('keep') && Object.values(values.keep).every(isCount)
  return (
    <div className="grid grid-cols-1 content-start gap-2">
      <SelectField
        label={t('backups:retention')}
        error={isEmpty ? t('backups:keepOne') : null}
        {...bind(props, 'retention')}
      >
        {(['own', 'storage', 'all'] as const).map((kind) => (
          <option key={kind} value={kind}>
            {t(`backups:retention-${kind}`)}
          </option>
        ))}
      </SelectField>
      {values.retention === 'own' && (
        <div className="grid grid-cols-3 gap-2">
          {retentionSpans.map((span) => (
            <TextField
              key={span}
              label={t(`backups:keep-${span}`)}
              inputMode="numeric"
              value={values.keep[span] ?? ''}
              error={isCount(values.keep[span]) ? null : t('backups:keepNumber')}
              onChange={({ target }) => onChange({ ...values, keep: { ...values.keep, [span]: target.value } })}
            />
          ))}
        </div>
      )}
    </div>
  )
}
