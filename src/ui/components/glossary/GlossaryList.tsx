/** Renders the whole glossary by section, for the help dialog. */
import { useSettings } from '../../core/hooks.ts';
import { sectionsIn } from './glossary.ts';
import styles from './GlossaryList.module.css';

export function WordList() {
  const language = useSettings((settings) => settings.language);
  return sectionsIn(language).map(({ title, terms }) => (
    <section key={title}>
      <h4 className={styles.title}>{title}</h4>
      <dl className={styles.terms}>
        {terms.map((term) => (
          <div key={term.title}>
            <dt>{term.title}</dt>
            <dd>{term.meaning}</dd>
          </div>
        ))}
      </dl>
    </section>
  ));
}
