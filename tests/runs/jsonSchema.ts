/** Whether a value has a JSON Schema's shape, for the few keywords that ours uses; an unknown one throws. */
type Schema = { readonly [keyword: string]: unknown };

const ANNOTATION_KEYWORDS = ['$schema', 'title', 'description', 'default', 'definitions'];

export function isValid(root: Schema, value: unknown, schema: Schema = root): boolean {
  const fits = (part: unknown, item: unknown) => isValid(root, item, part as Schema); // schemas hold schemas
  return Object.entries(schema).every(([keyword, rule]): boolean => {
    switch (keyword) {
      case '$ref':
        return fits((root.definitions as Schema)[String(rule).replace('#/definitions/', '')], value);
      case 'type':
        return rule === 'integer' ? Number.isInteger(value) : typeOf(value) === rule;
      case 'const':
        return value === rule;
      case 'enum':
        return (rule as unknown[]).includes(value);
      case 'anyOf':
        return (rule as unknown[]).some((part) => fits(part, value));
      case 'oneOf':
        return (rule as unknown[]).filter((part) => fits(part, value)).length === 1;
      case 'minimum':
        return typeof value !== 'number' || value >= Number(rule);
      case 'maximum':
        return typeof value !== 'number' || value <= Number(rule);
      case 'maxLength':
        return typeof value !== 'string' || [...value].length <= Number(rule);
      case 'pattern':
        return typeof value !== 'string' || new RegExp(String(rule), 'u').test(value);
      case 'minItems':
        return !Array.isArray(value) || value.length >= Number(rule);
      case 'maxItems':
        return !Array.isArray(value) || value.length <= Number(rule);
      case 'items':
        return !Array.isArray(value) || value.every((item) => fits(rule, item));
      case 'required':
        return typeOf(value) !== 'object' || (rule as string[]).every((name) => Object.hasOwn(value as object, name));
      case 'properties':
      case 'patternProperties':
      case 'additionalProperties':
        return (
          typeOf(value) !== 'object' ||
          Object.entries(value as object).every(([name, item]) => fitsField(schema, keyword, name, item, fits))
        );
      default:
        if (ANNOTATION_KEYWORDS.includes(keyword)) return true;
        throw new Error(`no such keyword: ${keyword}`);
    }
  });
}

function fitsField(
  schema: Schema,
  keyword: string,
  name: string,
  item: unknown,
  fits: (part: unknown, item: unknown) => boolean,
): boolean {
  const own = (schema.properties ?? {}) as Schema;
  const patterns = Object.entries((schema.patternProperties ?? {}) as Schema).filter(([form]) => new RegExp(form, 'u').test(name));
  if (keyword === 'properties') return !Object.hasOwn(own, name) || fits(own[name], item);
  if (keyword === 'patternProperties') return patterns.every(([, part]) => fits(part, item));
  return Object.hasOwn(own, name) || patterns.length > 0 || schema.additionalProperties !== false;
}

function typeOf(value: unknown): string {
  return value === null ? 'null' : Array.isArray(value) ? 'array' : typeof value;
}
