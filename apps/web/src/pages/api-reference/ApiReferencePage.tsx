import { openApiPath } from '@steward/contracts'
import type { OpenApiDocument } from '@steward/contracts/openapi'
import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { absoluteUrlOf, basePath, sendApiRequest, toApiError } from '../../api/index.ts'
import { ClusterFrame } from '../../cluster/index.ts'
import { loadApiReferenceStrings, useT } from '../../messages/index.ts'
import {
  buttonClass,
  CodeLine,
  Disclosure,
  EmptyState,
  FilterBar,
  WithLazyStrings,
  Loading,
  PageHead,
  FilterSelect,
  SearchBox,
  Section,
} from '../../ui/index.ts'
import { EndpointItem, type ListedEndpoint } from './EndpointItem.tsx'
import { SchemaView } from './SchemaView.tsx'

export const ApiReferencePage = () => (
  <WithLazyStrings load={loadApiReferenceStrings} fallback={<Loading />}>
    <Reference />
  </WithLazyStrings>
)

function Reference() {
  const t = useT()
  const { data, error, isPending, refetch } = useQuery({
    queryKey: [openApiPath],
    queryFn: ({ signal }) => sendApiRequest<OpenApiDocument>({ method: 'GET', path: openApiPath, signal }),
    staleTime: Infinity,
  })
  const example = `curl -H 'Authorization: PVEAPIToken=USER@REALM!NAME=SECRET' ${absoluteUrlOf('/api/clusters/CLUSTER/guests')}`
  return (
    <>
      <PageHead
        title={t('apiReference:title')}
        lead={t('apiReference:lead')}
        aside={
          <a className={buttonClass({})} href={`${basePath}${openApiPath}`} download="steward-openapi.json">
            {t('apiReference:download')}
          </a>
        }
      />
      <Section label={t('apiReference:authentication')}>
        <div className="grid max-w-[88ch] gap-2">
          <p>{t('apiReference:tokenHow')}</p>
          <CodeLine command={example} />
          <p>{t('apiReference:sessionHow')}</p>
        </div>
      </Section>
      <ClusterFrame source={{ isLoading: isPending, error: error && toApiError(error), again: () => void refetch() }}>
        {data && (
          <>
            <Section label={t('apiReference:errors')}>
              <div className="text-sm wrap-anywhere">
                <Disclosure summary={t('apiReference:errorsHow')}>
                  <SchemaView schema={{ $ref: '#/components/schemas/ErrorBody' }} named={data.components.schemas} />
                </Disclosure>
              </div>
            </Section>
            <Endpoints document={data} />
          </>
        )}
      </ClusterFrame>
    </>
  )
}

function Endpoints({ document: { paths, tags, components } }: { document: OpenApiDocument }) {
  const t = useT()
  const [searchText, setSearchText] = useState('')
  const [access, setAccess] = useState<string>()
  const all = Object.entries(paths).flatMap(([path, operations]) =>
    Object.entries(operations).map(([method, operation]): ListedEndpoint => ({
      ...operation,
      path,
      method: method.toUpperCase(),
    })),
  )
  const terms = searchText.toLowerCase().split(/\s+/)
  const shown = all.filter((endpoint) => {
    const text = `${endpoint.method} ${endpoint.path} ${endpoint.operationId} ${endpoint.summary}`.toLowerCase()
    return (access === undefined || endpoint['x-access'] === access) && terms.every((term) => text.includes(term))
  })
  const kinds = [...new Set(all.map((endpoint) => endpoint['x-access']))]
  return (
    <>
      <FilterBar>
        <SearchBox
          searchText={searchText}
          onSearch={setSearchText}
          placeholder={t('apiReference:search')}
          label={t('apiReference:searchLabel')}
        />
        <FilterSelect
          label={t('apiReference:access')}
          any={t('apiReference:accessAny')}
          value={access}
          options={kinds.map((value) => ({ value, label: t(`apiReference:access-${value}`) }))}
          onPick={setAccess}
        />
      </FilterBar>
      <output className="block pb-3 text-sm text-ink-3">{t('apiReference:count', { count: shown.length })}</output>
      {shown.length === 0 && <EmptyState title={t('apiReference:noMatch')} />}
      {tags.map(({ name }) => {
        const endpoints = shown.filter((endpoint) => endpoint.tags.includes(name))
        return (
          endpoints.length > 0 && (
            <Section key={name} label={t(`apiReference:area-${name}`)}>
              <ul>
                {endpoints.map((endpoint) => (
                  <EndpointItem key={endpoint.operationId} endpoint={endpoint} named={components.schemas} />
                ))}
              </ul>
            </Section>
          )
        )
      })}
    </>
  )
}
