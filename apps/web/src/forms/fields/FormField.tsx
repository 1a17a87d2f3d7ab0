import {
  correctionsFor,
  splitNodeUrl,
  type FormContext,
  type FormField as FormFieldOf,
  type FieldValue,
} from '@steward/runbooks/forms'
import { type ReactNode, useCallback } from 'react'
import { type Control, useController } from 'react-hook-form'
import { AclPathField } from '../../access/index.ts'
import { useT } from '../../messages/index.ts'
import { translateRunMessage } from '../../runs/index.ts'
import { TextAreaField, StatusLabel, TextField } from '../../ui/index.ts'
import type { FormValues } from '../form-context.ts'
import { UploadField } from '../upload/UploadField.tsx'
import { useOptionsLoadState } from '../use-options-load-state.ts'
import { BackupField } from './BackupField.tsx'
import { BackupKeyField } from './BackupKeyField.tsx'
import { BootOrderField } from './BootOrderField.tsx'
import { CertificateField } from './CertificateField.tsx'
import { ChoiceField, type FieldFrameProps } from './ChoiceField.tsx'
import {
  choiceOptions,
  diskOptions,
  guestOptions,
  nicOptions,
  nodeOptions,
  storageOptions,
  withCurrentValueOption,
} from './choices.ts'
import { ConnectedNodeField } from './ConnectedNodeField.tsx'
import { EntryField } from './EntryField.tsx'
import { GatewayField } from './GatewayField.tsx'
import { ImageField } from './ImageField.tsx'
import { KeysField } from './KeysField.tsx'
import { MoreNodesField } from './MoreNodesField.tsx'
import { MultiSelectField } from './MultiSelectField.tsx'
import { PortsField } from './NetworkFields.tsx'
import {
  BridgeField,
  DeviceField,
  DiskField,
  InterfaceField,
  ListedTemplateField,
  OwnAddressField,
} from './NodeChoices.tsx'
import { PoolField } from './PoolField.tsx'
import { ScanField } from './ScanField.tsx'
import { SwitchField } from './SwitchField.tsx'
import { VmidField } from './VmidField.tsx'

type Props = {
  field: FormFieldOf
  control: Control<FormValues>
  about: FormContext
  /** Sets a value that the form fills in automatically. */
  onFill: (name: string, value: string) => void
}

/** A field as its schema describes it. */
export function FormField({ field, control, about, onFill }: Props) {
  const t = useT()
  const { name } = field
  const fill = useCallback((value: string) => onFill(name, value), [onFill, name])
  const { field: bound, fieldState } = useController({ control, name })
  const value: FieldValue = bound.value ?? ''
  const text = typeof value === 'string' ? value : ''
  const why = field.why?.(text, about)
  const remark = text === '' ? null : (field.remark?.(text, about) ?? null)
  const frame = {
    label:
      field.optional && isWritten(field) && !field.refused?.('', about) ? (
        <Optional>{translateRunMessage(t, { key: field.label })}</Optional>
      ) : (
        translateRunMessage(t, { key: field.label })
      ),
    ...(why
      ? { hint: translateRunMessage(t, why) }
      : field.help && { hint: translateRunMessage(t, { key: field.help }) }),
    error: fieldState.error?.message,
  }
  const written = {
    ...frame,
    name: bound.name,
    value: text,
    onChange: bound.onChange,
    onBlur() {
      // Shows how the text was read. This field comes last, so that the draft saves the others with it.
      const { [name]: own, ...others } = correctionsFor(field, about)
      for (const [other, corrected] of Object.entries(others)) onFill(other, corrected)
      if (own !== undefined && own !== text) bound.onChange(own)
      bound.onBlur()
    },
    ref: bound.ref,
  }
  return (
    <div className="flex flex-col gap-2">
      <Drawn
        field={field}
        about={about}
        frame={frame}
        written={written}
        value={value}
        onChange={bound.onChange}
        onFill={fill}
        onFillOther={onFill}
      />
      {remark && (
        <StatusLabel mark="warn" tone="warn" wrap>
          {translateRunMessage(t, remark)}
        </StatusLabel>
      )}
    </div>
  )
}

/** Only typed fields are labelled as optional: lists have an empty choice instead. */
const isWritten = ({ kind, current, standard, suggest }: FormFieldOf) =>
  current === undefined &&
  suggest === undefined &&
  !standard &&
  ['text', 'name', 'address', 'keys', 'secret', 'tags', 'vmid', 'number', 'date'].includes(kind)

function Optional({ children }: { children: ReactNode }) {
  const t = useT()
  return (
    <>
      {children} <span className="text-ink-3">{t('run:optional')}</span>
    </>
  )
}

type DrawnProps = {
  field: FormFieldOf
  about: FormContext
  frame: FieldFrameProps
  written: FieldFrameProps & {
    name: string
    value: string
    onChange: (event: unknown) => void
    onBlur: () => void
    ref: (element: HTMLElement | null) => void
  }
  value: FieldValue
  onChange: (value: FieldValue) => void
  onFill: (value: string) => void
  onFillOther: Props['onFill']
}

/** Renders the control for each kind of field. */
function Drawn({ field, about, frame, written, value, onChange, onFill, onFillOther }: DrawnProps) {
  const t = useT()
  const isNeeded = !field.optional || Boolean(field.refused?.('', about))
  const unread = useOptionsLoadState(field.kind)
  const choosing = {
    field,
    unread,
    isNeeded,
    waitsFor: awaitedBy(field, about),
    frame,
    value: written.value,
    onChange,
    onFill,
  }
  switch (field.kind) {
    case 'switch':
      return <SwitchField {...frame} checked={value === true} onChange={onChange} />
    case 'choice':
      return (
        <ChoiceField
          {...choosing}
          takesFirst
          options={withCurrentValueOption(
            choiceOptions(
              field.choices.filter((choice) => field.offers?.(choice.value, about) ?? true),
              t,
            ),
            field,
            about,
          )}
        />
      )
    case 'guest':
      return <ChoiceField {...choosing} options={guestOptions(field, about)} />
    case 'guests': {
      const chosen = typeof value === 'object' ? value : []
      return <MultiSelectField {...frame} options={guestOptions(field, about)} chosen={chosen} onChange={onChange} />
    }
    case 'checklist': {
      const options = field.options(about).map(({ value: option, label }) => ({
        value: option,
        label: label ? translateRunMessage(t, { key: label }) : option,
      }))
      return (
        <MultiSelectField
          {...frame}
          options={options}
          chosen={typeof value === 'object' ? value : []}
          onChange={onChange}
        />
      )
    }
    case 'node':
      return <ChoiceField {...choosing} options={nodeOptions(field, about, t)} />
    case 'storage':
      return <ChoiceField {...choosing} takesFirst options={storageOptions(field, about, t)} />
    case 'date':
      return <TextField {...written} placeholder="YYYY-MM-DD" autoComplete="off" />
    case 'acl-path':
      return <AclPathField {...frame} value={written.value} onChange={onChange} />
    case 'entry':
    case 'entries':
      return <EntryField {...choosing} field={field} about={about} />
    case 'pool':
      return <PoolField {...choosing} />
    case 'boot-order':
      return <BootOrderField {...frame} config={about.config ?? {}} value={written.value} onChange={onChange} />
    case 'nic':
      return <ChoiceField {...choosing} options={nicOptions(about.config ?? {})} />
    case 'disk':
      if (field.of) return <DiskField {...choosing} takesFirst owner={field.of(about)} />
      return <ChoiceField {...choosing} takesFirst options={diskOptions(about.config ?? {})} />
    case 'bridge':
      return <BridgeField {...choosing} takesFirst node={field.node(about)} />
    case 'interface':
      return <InterfaceField {...choosing} takesFirst node={field.node(about)} />
    case 'ports':
      return (
        <PortsField
          {...frame}
          node={field.node(about)}
          of={String(about.typed['name'] ?? '')}
          onlyCards={/^bond\d+$/.test(String(about.typed['name'] ?? ''))}
          value={typeof value === 'object' ? value.join(' ') : written.value}
          onChange={onChange}
        />
      )
    case 'device':
      return <DeviceField {...choosing} node={field.node(about)} />
    case 'listed-template':
      return <ListedTemplateField {...choosing} takesFirst node={field.node(about)} />
    case 'own-address':
      return <OwnAddressField {...choosing} takesFirst node={field.node(about)} />
    case 'certificate':
      return <CertificateField {...frame} at={placeIn(about)} value={written.value} onChange={onChange} />
    case 'connected-node':
      return <ConnectedNodeField {...written} at={placeIn(about)} onFill={onFillOther} />
    case 'more-nodes':
      return <MoreNodesField {...frame} value={written.value} onChange={onChange} />
    case 'file':
      return (
        <UploadField {...frame} url={field.url} place={field.to(about)} value={written.value} onChange={onChange} />
      )
    case 'backup':
      return (
        <BackupField
          {...frame}
          storages={about.storages}
          guests={about.guests}
          node={field.node(about)}
          value={written.value}
          onChange={onChange}
        />
      )
    case 'image':
      return <ImageField {...frame} more={field.more} value={written.value} onChange={onChange} />
    case 'keys':
      return <KeysField {...written} saved={about.remembered?.keys} onChange={onChange} />
    case 'text':
      if (field.scan)
        return <ScanField key={field.scan} type={field.scan} about={about} input={written} onChoose={onChange} />
      if (field.code)
        return <TextAreaField {...written} rows={field.lines} mono spellCheck={false} autoCapitalize="none" />
      return (field.lines ?? 1) > 1 ? <TextAreaField {...written} rows={field.lines} /> : <TextField {...written} />
    case 'secret':
      if (field.holds)
        return (
          <BackupKeyField
            {...frame}
            storage={String(about.typed['storage'] ?? '')}
            value={written.value}
            onChange={onChange}
          />
        )
      return <TextField {...written} type="password" autoComplete="new-password" />
    case 'number':
      return <NumberField {...written} unit={field.unit} />
    case 'vmid':
      return <VmidField {...written} />
    case 'address':
      if (field.gatewayOf) return <GatewayField {...written} of={field.gatewayOf(about)} onFill={onFill} />
      return <TextField {...written} mono spellCheck={false} autoCapitalize="none" />
    case 'name':
      return <TextField {...written} mono spellCheck={false} autoCapitalize="none" />
    case 'tags':
      return <TextField {...written} spellCheck={false} autoCapitalize="none" />
  }
}

/** A size that is typed with its own unit does not show the field's. */
function NumberField({ unit, ...written }: DrawnProps['written'] & { unit: string | undefined }) {
  const isSize = unit?.endsWith('iB') ?? false
  const showsUnit = unit !== undefined && !(isSize && /[a-z]/i.test(written.value))
  return <TextField {...written} inputMode={isSize ? 'text' : 'numeric'} {...(showsUnit && { unit })} />
}

/** The field that has to be filled in before this one can offer anything. */
function awaitedBy(field: FormFieldOf, about: FormContext): 'vmid' | 'node' | null {
  const { typed, guest } = about
  if (field.kind === 'disk') return (field.of ? field.of(about) : guest) === null ? 'vmid' : null
  if (field.kind === 'nic') return guest === null ? 'vmid' : null
  if (typed['node'] === '' && field.name !== 'node') return 'node'
  return typed['vmid'] === '' && guest === null && field.kind !== 'guest' ? 'vmid' : null
}

const placeIn = ({ typed }: FormContext) => ({
  address: String(typed['address'] ?? '').trim(),
  port: String(typed['port'] ?? '').trim(),
  ...splitNodeUrl(String(typed['address'] ?? '')),
})
