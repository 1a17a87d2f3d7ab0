import type { ApiContent, ApiOperation } from '@steward/contracts/openapi'
import type { ReactNode } from 'react'
import { useT } from '../../messages/index.ts'
import { Badge, Disclosure } from '../../ui/index.ts'
import type { NamedSchemas } from './schema-outline.ts'
import { FieldList, SchemaView } from './SchemaView.tsx'

export type ListedEndpoint = ApiOperation & { method: string; path: string }
type Props = { endpoint: ListedEndpoint; named: NamedSchemas }

export function EndpointItem({ endpoint, named }: Props) {
  const t = useT()
  const { method, path, summary, 'x-access': access, 'x-internal': isInternal } = endpoint
  const head = (
    <>
      <code className="me-2">
        <b className="font-semibold">{method}</b> {path}
      </code>{' '}
      <Badge kind={access === 'token' ? 'live' : 'ok'}>{t(`apiReference:access-${access}`)}</Badge>{' '}
      {isInternal && <span className="text-ink-3">{t('apiReference:internal')}</span>}
      <span lang="en" className="block ps-3.5 text-ink-2">
        {summary}
      </span>
    </>
  )
  return (
    <li className="border-t border-line py-2 text-sm wrap-anywhere first:border-t-0 touch:py-0">
      <Disclosure summary={head}>
        <Details endpoint={endpoint} named={named} />
      </Disclosure>
    </li>
  )
}

function Details({ endpoint: { operationId, parameters, requestBody, responses }, named }: Props) {
  const t = useT()
  return (
    <div className="grid gap-4 pb-4 sm:ps-3.5">
      <p>
        <span className="text-ink-3">{t('apiReference:operationId')}</span> <code>{operationId}</code>
      </p>
      {(['path', 'query'] as const).map((place) => {
        const fields = parameters
          .filter((parameter) => parameter.in === place)
          .map(({ name, required, description, schema }) => ({
            name,
            isRequired: required,
            schema: { ...schema, ...(description !== undefined && { description }) },
          }))
        return (
          fields.length > 0 && (
            <Block key={place} title={t(`apiReference:in-${place}`)}>
              <FieldList fields={fields} named={named} />
            </Block>
          )
        )
      })}
      {requestBody && <Body title={t('apiReference:body')} content={requestBody.content} named={named} />}
      {/* Errors are references to shared responses, which the page describes once. */}
      {Object.entries(responses).map(
        ([status, response]) =>
          !('$ref' in response) && (
            <Body
              key={status}
              title={t('apiReference:response', { status })}
              content={response.content}
              named={named}
            />
          ),
      )}
    </div>
  )
}

function Body({ title, content, named }: { title: string; content: ApiContent | undefined; named: NamedSchemas }) {
  const [mediaType, { schema = null } = {}] = Object.entries(content ?? {})[0] ?? []
  return (
    <Block title={title} note={mediaType}>
      {schema && <SchemaView schema={schema} named={named} />}
    </Block>
  )
}

function Block({ title, note, children }: { title: string; note?: string | undefined; children: ReactNode }) {
  return (
    <div className="grid gap-1.5">
      <h3 className="font-semibold">
        {title} <span className="font-normal text-ink-3">{note}</span>
      </h3>
      {children}
    </div>
  )
}
