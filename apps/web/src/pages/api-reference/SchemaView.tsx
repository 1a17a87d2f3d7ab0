import type { JsonSchema } from '@steward/contracts/openapi'
import { useT } from '../../messages/index.ts'
import { Disclosure } from '../../ui/index.ts'
import {
  descriptionOf,
  examplesOf,
  isEmptyOutline,
  limitsOf,
  type NamedSchemas,
  outlineOf,
  type SchemaField,
  typeLabel,
} from './schema-outline.ts'

type Props = { schema: JsonSchema; named: NamedSchemas }

/** A description from the document, which is in English and marks code with backticks. */
function Description({ text }: { text: string | undefined }) {
  if (text === undefined) return null
  return (
    <p lang="en" className="max-w-[80ch] text-ink-2">
      {/* oxlint-disable-next-line react/no-array-index-key -- the pieces of a string never move */}
      {text.split('`').map((piece, index) => (index % 2 === 0 ? piece : <code key={index}>{piece}</code>))}
    </p>
  )
}

/** The body of a request or response: its type, and its fields. */
export function SchemaView({ schema, named }: Props) {
  return (
    <>
      <code className="text-xs text-ink-2">{typeLabel(schema, named)}</code>
      <Description text={descriptionOf(schema, named)} />
      <Members schema={schema} named={named} />
    </>
  )
}

function Members({ schema, named }: Props) {
  const t = useT()
  const { fields, variants } = outlineOf(schema, named)
  return (
    <>
      {examplesOf(schema, named).map((example) => (
        <p key={example} className="text-ink-2">
          {t('apiReference:example')} <code className="wrap-anywhere">{example}</code>
        </p>
      ))}
      {fields.length > 0 && <FieldList fields={fields} named={named} />}
      {variants.length > 0 && <p className="text-ink-3">{t('apiReference:oneOf')}</p>}
      {variants.map(({ label, schema: variant }) => (
        <Disclosure key={label} summary={<code>{label}</code>}>
          <Description text={variant.description} />
          <Members schema={variant} named={named} />
        </Disclosure>
      ))}
    </>
  )
}

export function FieldList({ fields, named }: { fields: readonly SchemaField[]; named: NamedSchemas }) {
  const t = useT()
  return (
    <ul className="grid gap-2.5 border-s border-line ps-3">
      {fields.map(({ name, isRequired, schema }) => (
        <li key={name} className="grid gap-0.5">
          <p>
            <code className="font-semibold">{name}</code>{' '}
            <code className="text-xs text-ink-2">{typeLabel(schema, named)}</code>
            {!isRequired && <span className="text-xs text-ink-3"> {t('apiReference:optional')}</span>}
          </p>
          <Description text={descriptionOf(schema, named)} />
          <code className="text-xs text-ink-3 empty:hidden">{limitsOf(schema).join(', ')}</code>
          {!isEmptyOutline(outlineOf(schema, named)) && (
            <Disclosure summary={t('apiReference:fields', { name })}>
              <Members schema={schema} named={named} />
            </Disclosure>
          )}
        </li>
      ))}
    </ul>
  )
}
