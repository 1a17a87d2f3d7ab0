import { formatNameList } from '../../cluster/index.ts'
import { localeOf, type T } from '../../messages/index.ts'
import { sanitizeInlineName } from '../../ui/index.ts'

/** Names as the subject of a sentence: “birch and cedar”. */
export const joinNames = (t: T, names: readonly string[]): string =>
  names.length > 3 || localeOf(t) !== 'en'
    ? formatNameList(t, names)
    : new Intl.ListFormat('en-GB').format(names.map((name) => sanitizeInlineName(name)))
