import type { ApplicationPlan, ApplicationService, RollbackCoverage } from '@steward/contracts'
import type { T } from '../../messages/index.ts'
import type { ResultLine } from '../../ui/index.ts'
import { inline, listNames } from './names.ts'

const labelOf = ({ name, version, tag }: ApplicationService) => inline(`${name} ${version ?? tag ?? ''}`.trim())

/** The services that get a new image come first. A tag without a number follows all releases. */
export function changeLines({ services, sharedTags }: Pick<ApplicationPlan, 'services' | 'sharedTags'>, t: T) {
  const changing = services.filter(({ update }) => update === 'available' || update === 'not-checked')
  return [
    ...changing.map((service): ResultLine => {
      const { tag, update } = service
      return {
        text: t(update === 'available' ? 'applications:toNewer' : 'applications:mayChange', {
          service: labelOf(service),
        }),
        small: tag !== null && !/\d/.test(tag) ? t('applications:mayBeMajor', { tag: inline(tag) }) : undefined,
      }
    }),
    ...services
      .filter((service) => !changing.includes(service))
      .map((service): ResultLine => ({ text: t('applications:stays', { service: labelOf(service) }), isQuiet: true })),
    ...sharedTags.map(({ name, image }): ResultLine => ({
      mark: 'warn',
      text: t('applications:sharedTag', { name: inline(name) }),
      small: t('applications:sharedTagWhy', { image: inline(image) }),
    })),
  ]
}

const namesOf = (items: readonly { name: string }[], t: T): string =>
  listNames(
    items.map(({ name }) => name),
    t,
  )

/** What a rollback restores of this application, and what else it resets. */
export function coveredLines({ covered, others }: RollbackCoverage, guest: string, t: T): ResultLine[] {
  const inDocker = others.filter(({ kind }) => kind === 'application' || kind === 'container')
  const services = others.filter(({ kind }) => kind === 'service' || kind === 'process')
  const stayOff = [...inDocker, ...services].filter(({ startsAtBoot }) => !startsAtBoot)
  const too = (key: 'othersToo' | 'servicesToo', items: typeof others): ResultLine | false =>
    items.length > 0 && {
      mark: 'warn',
      text: t(`applications:${key}`, { count: items.length }),
      small: t('applications:othersWhy', { names: namesOf(items, t) }),
    }
  const lines: (ResultLine | false)[] = [
    covered.length > 0
      ? { mark: 'ok', text: t('applications:coversData', { guest }), small: namesOf(covered, t) }
      : { mark: 'ok', text: t('applications:coversProgram') },
    too('othersToo', inDocker),
    too('servicesToo', services),
    others.some(({ kind }) => kind === 'unknown') && {
      mark: 'unknown',
      text: t('applications:othersUnknown', { guest }),
      small: t('applications:othersUnknownWhy'),
    },
    stayOff.length > 0 && { mark: 'warn', text: t('applications:staysOff', { names: namesOf(stayOff, t) }) },
  ]
  return lines.filter((line) => line !== false)
}

export const placeOf = ({ name, source }: RollbackCoverage['outside'][number], t: T): string =>
  source ? t('applications:withSource', { name: inline(name), source: inline(source) }) : inline(name)

/** What a rollback leaves as it is. */
export function outsideLines({ outside }: RollbackCoverage, guest: string, t: T): ResultLine[] {
  if (outside.length === 0) return [{ text: t('applications:allCovered', { guest }), isQuiet: true }]
  return outside.map((place) => ({
    mark: place.reason === 'unknown' ? 'unknown' : 'warn',
    text: t(`applications:outside-${place.reason}`),
    small: t(place.reason === 'unknown' ? 'applications:outsideUnknownWhy' : 'applications:outsideWhy', {
      name: placeOf(place, t),
    }),
  }))
}
