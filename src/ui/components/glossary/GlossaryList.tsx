/** Renders the whole glossary by section, for the help dialog. */
import { useLanguage } from '../../core/hooks.ts';
import styles from './GlossaryList.module.css';
import { glossarySections } from './glossary.ts';

export function GlossaryList() {
  const language = useLanguage();
  return glossarySections(language).map(({ title, terms }) => (
    <section key={title}>
      <h4 className={styles.title}>{title}</h4>
      <dl className={styles.terms}>
        {terms.map((term) => (
          <div key={term.title}>
            <dt>{term.title}</dt>
            <dd>{term.definition}</dd>
          </div>
        ))}
      </dl>
    </section>
  ));
}
